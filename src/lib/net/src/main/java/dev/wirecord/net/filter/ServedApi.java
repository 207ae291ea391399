package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.VersionLimits;
import dev.wirecord.schema.Versions;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Responds to the requests of a custom API, and adds the API to ApiVersions responses. */
final class ServedApi<Q, R> implements Filter {

    private final Class<Q> requestType;
    private final TypedAdapter<Q, R> handler;

    ServedApi(
            Class<Q> requestType,
            Class<? super R> responseType,
            BiFunction<Q, FilterContext, CompletionStage<R>> handler) {
        Objects.requireNonNull(handler, "handler");
        this.requestType = requestType;
        this.handler = new TypedAdapter<>(
                requestType, responseType, (request, context, next) -> handler.apply(request, context));
        // Its versions would be advertised beyond the release that proxy, server and mock accept.
        if (Catalog.REGISTRY.entries().stream()
                .anyMatch(entry -> entry.recordName().equals(requestType.getName()))) {
            throw new IllegalArgumentException("requestType must be a custom API, but was " + requestType.getName()
                    + "; use Filter.of to respond to one of Kafka's");
        }
    }

    /** Checks both records, so that an invalid one fails at start. */
    void check(CodecRegistry registry) {
        handler.check(registry);
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        if (request.apiKey() != ApiKeys.API_VERSIONS) {
            boolean isServed = request.apiKey()
                    == request.codecs().registry().codec(requestType).apiKey();
            return isServed
                    ? admit(request, context).thenCompose(admitted -> serve(request, context, next))
                    : next.send(request);
        }
        // A filter that another one creates is not checked at start.
        check(request.codecs().registry());
        return next.send(request).thenApply(response -> response.hasBody() ? advertise(request, response) : response);
    }

    private CompletionStage<Response> serve(Request request, FilterContext context, Next next) {
        CompletionStage<Response> response = handler.filter(request, context, next);
        // Only now, so that handlers are called in request order.
        if (context instanceof StepContext own) {
            own.handlerStarted();
        }
        return response;
    }

    /** Verifies the session before the handler runs, and not only before its response is sent. */
    private static CompletionStage<?> admit(Request request, FilterContext context) {
        return context instanceof StepContext own ? own.call().verifySession(request) : completedFuture(null);
    }

    private Response advertise(Request request, Response response) {
        Request plain = request.with(Codecs.CATALOG);
        ResponseFrame<?> frame = response.with(plain).decode();
        ApiVersionsResponse offer = (ApiVersionsResponse) frame.body();
        if (offer.errorCode() != 0) {
            return response;
        }
        CodecRegistry registry = request.codecs().registry();
        MessageCodec<Q> codec = registry.codec(requestType);
        Versions versions =
                codec.versions().intersect(registry.response(codec.apiKey()).versions());
        return Response.encode(plain, frame.header(), VersionLimits.withApi(offer, codec.apiKey(), versions))
                .with(request);
    }
}
