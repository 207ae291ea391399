package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.net.internal.VersionLimits;
import java.util.concurrent.CompletionStage;

/**
 * What a connection knows about the client's SASL session with the broker, if SASL passes through. A filter may serve a request
 * itself only if the broker would have served it. Thread-safe.
 */
final class UpstreamSession {

    private volatile boolean isAuthenticated;
    private volatile boolean canExpire;

    /** Learns from the broker's response to a request. */
    void observe(Request request, Response response) {
        if (request.isKafkaApi(ApiKeys.SASL_AUTHENTICATE) && response.hasBody()) {
            var body = (SaslAuthenticateResponse)
                    response.with(request.with(Codecs.CATALOG)).body();
            // Version 0 lacks the lifetime, but its sessions expire all the same.
            canExpire |= request.apiVersion() == 0 || body.sessionLifetimeMs() > 0;
        } else if (request.isKafkaApi(ApiKeys.API_VERSIONS) && response.hasBody() && !isAuthenticated) {
            var offer = (ApiVersionsResponse)
                    response.with(request.with(Codecs.CATALOG)).body();
            if (offer.errorCode() == 0 && !offer.apiKeys().isEmpty() && !VersionLimits.offersSasl(offer)) {
                isAuthenticated = true;
            }
        }
    }

    boolean canExpire() {
        return canExpire;
    }

    /** Returns whether the broker is known to serve the client's requests. */
    boolean isValid() {
        return isAuthenticated && !canExpire;
    }

    /**
     * Completes if the broker serves the client now, and otherwise fails with a disconnect. It closes the connection at the
     * second ApiVersions request before authentication, and at the first after the session has expired.
     */
    CompletionStage<Void> verify(FilterCall call, FilterConnection connection, Request served) {
        CompletionStage<Void> first = probe(call, connection, served);
        return isAuthenticated
                ? first
                : first.thenCompose(done -> probe(call, connection, served)).thenRun(() -> isAuthenticated = true);
    }

    // Past all filters, since one of them could respond in the broker's place.
    private static CompletionStage<Void> probe(FilterCall call, FilterConnection connection, Request served) {
        RequestHeader header = new RequestHeader(
                ApiKeys.API_VERSIONS,
                0,
                connection.nextCorrelationId(),
                served.header().clientId());
        Request request = Request.encode(Codecs.CATALOG, header, new ApiVersionsRequestBuilder().build());
        return new FilterStep(connection, call, connection.filters().size(), true)
                .send(request)
                .thenAccept(response -> {
                    ApiVersionsResponse body = TypedAdapter.bodyOf(request, response);
                    if (body.errorCode() != 0) {
                        throw EarlyResult.disconnect();
                    }
                });
    }
}
