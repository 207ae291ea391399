package dev.wirecord.net.filter;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Intercepts the requests and responses of one API as records; {@link Filter#of} turns it into a filter.
 *
 * <pre>{@code
 * Filter.of(MetadataRequest.class, (request, context, next) ->
 *         next.apply(MetadataRequestBuilder.from(request).allowAutoTopicCreation(false).build()));
 * }</pre>
 *
 * @param <Q> the request record
 * @param <R> the response record
 */
@FunctionalInterface
public interface TypedFilter<Q, R> {

    /**
     * Handles one request, as {@link Filter#filter} does. A record that is passed on as the same instance keeps its bytes.
     *
     * <p>If a call of a custom API fails in a later filter or upstream, the stage of {@code next} fails with a {@link
     * dev.wirecord.conversation.CallFailedException}. This filter's record can replace an exception or a timeout, but not a
     * rejection, so that a fallback does not serve a denied client. A rejection stands unless a retry of {@code next} succeeds.
     * From an upstream server, every code except UNKNOWN_SERVER_ERROR and REQUEST_TIMED_OUT counts as a rejection, and so does
     * a failure whose response is too short for its code.
     *
     * @param next forwards a request and returns its response. For Produce with {@code acks=0} that is a response without
     *     topics, and the client gets none
     */
    CompletionStage<R> filter(Q request, FilterContext context, Function<Q, CompletionStage<R>> next);
}
