package dev.wirecord.net;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.net.filter.Request;
import dev.wirecord.net.filter.Response;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.type.Uuids;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Filters that change how messages identify their topics, or that make the chain's lookups fail. */
final class TopicFilters {

    /** Builds a topic from only its name. */
    static final UnaryOperator<TopicPair> BY_NAME = topic -> named(topic.name());

    /** Builds a topic from only its id, if it has one. */
    static final UnaryOperator<TopicPair> BY_ID = topic -> topic.hasId() ? new TopicPair("", topic.id()) : topic;

    private TopicFilters() {}

    static TopicPair named(String name) {
        return new TopicPair(name, Uuids.ZERO);
    }

    static Filter prefix(String prefix) {
        return (request, context, next) -> next.send(request.rename((type, name) -> prefix + name))
                .thenApply(response -> response.rename(
                        (type, name) -> name.startsWith(prefix) ? name.substring(prefix.length()) : null));
    }

    /** Creates a typed filter that rebuilds the topics of requests and responses in the same way. */
    static <Q extends KafkaRequest<R>, R> Filter rebuilding(Class<Q> type, UnaryOperator<TopicPair> change) {
        return rebuilding(type, change, change);
    }

    static <Q extends KafkaRequest<R>, R> Filter rebuilding(
            Class<Q> type, UnaryOperator<TopicPair> inRequest, UnaryOperator<TopicPair> inResponse) {
        return Filter.of(
                type,
                (request, context, next) ->
                        next.apply(rebuild(request, inRequest)).thenApply(response -> rebuild(response, inResponse)));
    }

    @SuppressWarnings("unchecked") // the codec of the record's own class
    static <T> T rebuild(T record, UnaryOperator<TopicPair> change) {
        return ((MessageCodec<T>) Catalog.REGISTRY.codec(record.getClass())).mapTopics(record, change);
    }

    /** Creates a filter that throws for the chain's lookups while a condition holds. */
    static Filter failingLookups(BooleanSupplier fails) {
        return failingLookups(fails, context -> {
            throw new IllegalStateException("the lookup fails");
        });
    }

    static Filter failingLookups(BooleanSupplier fails, Function<FilterContext, CompletionStage<Response>> failure) {
        return (request, context, next) ->
                isLookup(request) && fails.getAsBoolean() ? failure.apply(context) : next.send(request);
    }

    /** Tells the chain's requests by their negative correlation ids. */
    private static boolean isLookup(Request request) {
        return request.apiKey() == ApiKeys.METADATA && request.correlationId() < 0;
    }
}
