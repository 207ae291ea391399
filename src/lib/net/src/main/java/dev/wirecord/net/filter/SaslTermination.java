package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.VersionLimits;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import dev.wirecord.net.internal.limits.SafeLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the client of one connection, before all other filters. Until that has succeeded it passes on nothing but
 * ApiVersions. It never passes on a SASL request, so no other filter and no broker sees the client's credentials.
 */
final class SaslTermination implements Filter {
    private static final Logger LOG = SafeLogger.of(SaslTermination.class);

    /** The chain hands in one request at a time, and the stages between them order its use by different threads. */
    private final ServerAuthenticator authenticator;

    /** The response to an ApiVersions request before authentication decides what may follow it. */
    private volatile CompletionStage<?> previousStep = completedFuture(null);

    private volatile boolean hasRejected;

    SaslTermination(ServerAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    boolean awaitsAuthentication() {
        return authenticator.isPending();
    }

    boolean admitsApiVersions() {
        return !hasRejected && authenticator.admitsApiVersions();
    }

    boolean awaitsRawToken() {
        return authenticator.awaitsRawToken();
    }

    /** Wraps a raw token in a request that only this filter gets, so that its timeout and buffer are handled as usual. */
    static Request rawToken(ByteBuffer frame) {
        return Request.encode(
                Codecs.CATALOG,
                new RequestHeader(ApiKeys.SASL_AUTHENTICATE, 0, 0, null),
                new SaslAuthenticateRequestBuilder()
                        .authBytes(frame.position(Integer.BYTES).slice())
                        .build());
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        if (!authenticator.isPending()) {
            return admit(request, context, next);
        }
        return previousStep.thenCompose(done -> admit(request, context, next));
    }

    private CompletionStage<Response> admit(Request request, FilterContext context, Next next) {
        if (hasRejected || authenticator.hasFailed()) {
            return completedFuture(Response.disconnect());
        }
        Step step = new Step(request, context, authenticator.awaitsRawToken());
        try {
            if (!authenticator.admit(step)) {
                return delayIfFailed(
                        request.error(KafkaError.ILLEGAL_SASL_STATE).thenDisconnect());
            }
        } catch (ProtocolException e) {
            return completedFuture(reject(step, e.getMessage()));
        }
        if (step.isSasl()) {
            return SaslThreads.call(() -> authenticate(step)).thenCompose(this::delayIfFailed);
        }
        if (request.apiKey() != ApiKeys.API_VERSIONS) {
            return next.send(request);
        }
        return sendApiVersions(authenticator.isAuthenticating(step) ? request.asAuthenticating() : request, next);
    }

    private CompletionStage<Response> delayIfFailed(Response response) {
        return authenticator.hasFailed()
                ? new CompletableFuture<Response>()
                        .completeOnTimeout(response, ServerAuthenticator.FAILURE_DELAY.toNanos(), TimeUnit.NANOSECONDS)
                : completedFuture(response);
    }

    private CompletionStage<Response> sendApiVersions(Request request, Next next) {
        // Set first, because the next request can enter during the call below.
        CompletableFuture<Void> done = new CompletableFuture<>();
        previousStep = done;
        return next.send(request)
                .thenApply(response -> response.hasBody() ? advertise(request, response) : response)
                .whenComplete((response, error) -> done.complete(null));
    }

    private Response advertise(Request request, Response response) {
        ApiVersionsResponse offer =
                (ApiVersionsResponse) response.with(request.withCatalog()).body();
        if (offer.errorCode() != KafkaError.NONE.code()) {
            return response;
        }
        authenticator.onSuccess(offer);
        // A broker offers the SASL APIs on every listener, and a proxy may have capped their versions since.
        if (!authenticator.apis().contains(ApiKeys.SASL_HANDSHAKE)
                || offer.apiKeys().stream().anyMatch(api -> api.apiKey() == ApiKeys.SASL_HANDSHAKE)) {
            return response;
        }
        for (int apiKey : List.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE)) {
            offer = VersionLimits.withApi(
                    offer, apiKey, Catalog.REGISTRY.request(apiKey).versions());
        }
        return respond(request, offer);
    }

    private Response authenticate(Step step) {
        Request request = step.request;
        try {
            Object body = request.withCatalog().body();
            if (step.isToken) {
                return authenticator
                        .rawToken(step, ((SaslAuthenticateRequest) body).authBytes())
                        .map(frame -> Response.of(request, new FrameParts(frame)))
                        .orElse(Response.disconnect());
            }
            Response response = respond(request, authenticator.authenticate(step, body));
            return step.isLast ? response.thenDisconnect() : response;
        } catch (ProtocolException | MalformedMessageException e) {
            return reject(step, e.getMessage());
        }
    }

    private static Response respond(Request request, Object catalogRecord) {
        return request.withCatalog().respond(catalogRecord).with(request);
    }

    private Response reject(Step step, @Nullable String reason) {
        hasRejected = true;
        LOG.log(Level.INFO, "Closing the connection from " + step.client() + ": " + reason);
        return Response.disconnect();
    }

    private static final class Step implements ServerAuthenticator.Step {
        private final Request request;
        private final FilterContext context;
        private final boolean isToken;
        private boolean isLast;

        Step(Request request, FilterContext context, boolean isToken) {
            this.request = request;
            this.context = context;
            this.isToken = isToken;
        }

        @Override
        public RequestId id() {
            return request.id();
        }

        @Override
        public boolean isToken() {
            return isToken;
        }

        @Override
        public String client() {
            return context.remoteAddress().toString();
        }

        @Override
        public void setPrincipal(String user) {
            StepContext.of(context).client().setPrincipal(user);
        }

        @Override
        public void markLast() {
            isLast = true;
        }

        @Override
        public String toString() {
            return request.toString();
        }
    }
}
