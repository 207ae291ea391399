package dev.wirecord.net.filter;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.net.internal.VersionLimits;
import dev.wirecord.net.internal.relay.SessionProof;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a connection knows about the client's SASL session with the broker, if SASL passes through. A filter may serve a request
 * itself only if the broker would have served it. Thread-safe.
 *
 * <p>The check runs on the client's own connection. Kafka closes it at the second ApiVersions request before authentication,
 * and at the first after the session has expired. Other listeners do not, so without an observed authentication the check
 * also needs a {@link SessionProof}. The transport's hint replaces the result only while the check gets no response.
 */
final class UpstreamSession {

    /** After this time without a result, the broker counts as stalled. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(1);

    /** The start of SCRAM's server-final-message after a success (RFC 5802). */
    private static final ByteBuffer SCRAM_VERIFIER = ByteBuffer.wrap("v=".getBytes(US_ASCII));

    /** An authentication that the gateway has seen succeed; the lifetime is 0 if the broker has announced none. */
    private record Authentication(long startNanos, long lifetimeMs) {
        boolean isCurrent() {
            return lifetimeMs <= 0 || System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(lifetimeMs);
        }
    }

    /** What the broker's ApiVersions response means for the check. */
    private record Listener(boolean isKafka, boolean needsProof, Optional<SessionProof> proof) {
        static Listener of(ApiVersionsResponse offer) {
            return new Listener(SessionProof.isKafka(offer), SessionProof.isNeeded(offer), SessionProof.of(offer));
        }
    }

    private volatile boolean isAuthenticated;
    private volatile boolean canExpire;
    private volatile @Nullable Authentication authentication;

    private volatile Listener listener = new Listener(false, false, Optional.empty());

    private volatile @Nullable BooleanSupplier saslDisabledHint;
    private volatile boolean hasMetSasl;
    private volatile @Nullable CompletableFuture<?> stalledCheck;

    void setSaslDisabledHint(BooleanSupplier hint) {
        saslDisabledHint = hint;
    }

    /** Learns from the broker's response to a request. */
    void observe(Request request, Response response) {
        if (!response.hasBody()) {
            return;
        }
        if (request.isKafkaApi(ApiKeys.SASL_HANDSHAKE)) {
            hasMetSasl = true;
            authentication = null;
        } else if (request.isKafkaApi(ApiKeys.SASL_AUTHENTICATE)) {
            Request plain = request.with(Codecs.CATALOG);
            var body = (SaslAuthenticateResponse) response.with(plain).body();
            // Version 0 lacks the lifetime, but its sessions expire all the same.
            canExpire |= request.apiVersion() == 0 || body.sessionLifetimeMs() > 0;
            if (isFinalStep(plain, body)) {
                authentication = new Authentication(System.nanoTime(), body.sessionLifetimeMs());
            }
        } else if (request.isKafkaApi(ApiKeys.API_VERSIONS) && !isValid()) {
            var body = (ApiVersionsResponse)
                    response.with(request.with(Codecs.CATALOG)).body();
            if (body.errorCode() == 0 && !body.apiKeys().isEmpty()) {
                listener = Listener.of(body);
                isAuthenticated |= !VersionLimits.offersSasl(body);
            }
        }
    }

    /** Recognizes the success of PLAIN, OAUTHBEARER and SCRAM. An earlier step has no error either, but has a challenge. */
    private static boolean isFinalStep(Request request, SaslAuthenticateResponse response) {
        ByteBuffer challenge = response.authBytes();
        int prefix = Math.min(challenge.remaining(), SCRAM_VERIFIER.remaining());
        return response.errorCode() == 0
                && (prefix == 0 || challenge.slice(challenge.position(), prefix).equals(SCRAM_VERIFIER))
                && ((SaslAuthenticateRequest) request.body()).authBytes().hasRemaining();
    }

    boolean canExpire() {
        return canExpire;
    }

    /** Returns whether the broker is known to serve the client's requests. */
    boolean isValid() {
        return isAuthenticated && !canExpire;
    }

    /** Completes if the broker serves the client now, and otherwise fails with a disconnect. */
    CompletionStage<?> verify(FilterCall call, FilterConnection connection, Request served) {
        CompletableFuture<?> stalled = stalledCheck;
        if (stalled != null && !stalled.isDone() && isSaslProbablyDisabled()) {
            return completedFuture(null);
        }
        CompletableFuture<?> check = new Check(call, connection, served).run().toCompletableFuture();
        if (check.isDone() || hasMetSasl || saslDisabledHint == null) {
            return check;
        }
        CompletableFuture<@Nullable Object> result = check.thenApply(valid -> null);
        CompletableFuture.delayedExecutor(STALL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> {
                    Executor filters = connection.executor();
                    (filters == null ? (Executor) Runnable::run : filters).execute(() -> {
                        if (!check.isDone() && isSaslProbablyDisabled()) {
                            stalledCheck = check;
                            call.abandonSessionCheck();
                            result.complete(null);
                        }
                    });
                });
        return result;
    }

    private boolean isSaslProbablyDisabled() {
        BooleanSupplier hint = saslDisabledHint;
        return !hasMetSasl && hint != null && hint.getAsBoolean();
    }

    /** The requests that verify the session for one call. */
    private final class Check {
        private final FilterCall call;
        private final FilterConnection connection;
        private final Request served;

        Check(FilterCall call, FilterConnection connection, Request served) {
            this.call = call;
            this.connection = connection;
            this.served = served;
        }

        CompletionStage<?> run() {
            // The mock and servers must get ApiVersions first: it ends the check there, and their tests count requests.
            // Kafka gets it too, because a proxy's rule can respond to the proof in its place.
            CompletionStage<?> both = listener.isKafka()
                    ? prove().thenCompose(done -> apiVersions())
                    : apiVersions().thenCompose(done -> prove());
            return both.thenRun(() -> isAuthenticated = true);
        }

        private CompletionStage<?> apiVersions() {
            CompletionStage<?> first = sendApiVersions();
            return isAuthenticated ? first : first.thenCompose(done -> sendApiVersions());
        }

        private CompletionStage<?> sendApiVersions() {
            return send(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestBuilder().build())
                    .thenAccept(response -> require(((ApiVersionsResponse) response).errorCode() == 0));
        }

        private CompletionStage<?> prove() {
            Authentication seen = authentication;
            if (!listener.needsProof() || (seen != null && seen.isCurrent())) {
                return completedFuture(null);
            }
            return listener.proof()
                    .<CompletionStage<?>>map(proof -> send(proof.apiKey(), proof.version(), proof.request())
                            .thenAccept(response -> require(proof.isServed(response))))
                    .orElseGet(() -> CompletableFuture.failedFuture(EarlyResult.disconnect()));
        }

        private void require(boolean isServed) {
            if (!isServed) {
                hasMetSasl = true;
                throw EarlyResult.disconnect();
            }
        }

        // Past all filters, since one of them could respond in the broker's place.
        private CompletionStage<Object> send(int apiKey, int version, Object body) {
            RequestHeader header = new RequestHeader(
                    apiKey,
                    version,
                    connection.nextCorrelationId(),
                    served.header().clientId());
            Request request = Request.encode(Codecs.CATALOG, header, body);
            return new FilterStep(connection, call, connection.filters().size(), true)
                    .send(request)
                    .thenApply(response -> TypedAdapter.bodyOf(request, response));
        }
    }
}
