package dev.wirecord.net.internal.relay;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateResponse;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.SaslHandshakeResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.authentication.ServerAuthenticator;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a broker's responses on one connection show about the client's SASL session, and so which requests a session check still
 * needs. It must get only the broker's own responses, not those of a filter or rule. Thread-safe.
 *
 * <p>The check sends:
 *
 * <ul>
 *   <li>nothing, if the gateway has seen an ApiVersions response without SaslHandshake.
 *   <li>nothing, if the gateway has seen a forwarded request succeed without SASL.
 *   <li>ApiVersions as needed, if the gateway has seen SaslHandshake offered without SaslAuthenticate and
 *       UpdateFeatures, so that no client can authenticate.
 *   <li>ApiVersions, if the gateway has seen the client authenticate with PLAIN, SCRAM or OAUTHBEARER, within the
 *       session lifetime.
 *   <li>ApiVersions, if the gateway has seen a forwarded request succeed after any mechanism, if the session does not
 *       expire.
 *   <li>ApiVersions as needed, then Metadata without topics, if the gateway has seen anything else.
 * </ul>
 *
 * <p>Proxies that terminate SASL serve ApiVersions without a session, and may reject other requests with an error
 * response, so neither proves one. SaslAuthenticate v0 hides the session lifetime, and counts as "anything else". A
 * controller gets UpdateFeatures without updates instead of Metadata.
 *
 * <p>That last request has the client id {@code wirecord-session-check}. A server or Netty service responds to it even
 * if it does not serve Metadata; any other upstream with SASL must offer one of the two APIs. Filters and rules apply
 * to it, because those may enforce authentication; a mock with {@code sasl(..)} skips its rules.
 */
public final class SessionEvidence {

    private final CodecRegistry registry;

    // Written under the monitor, and read without it for every request.
    private volatile boolean isSaslDisabled;
    private volatile boolean isVerified;
    private volatile boolean canExpire;
    private volatile boolean hasMetSasl;

    /** Whether a request that needs a session has succeeded since the last handshake. */
    private volatile boolean isServed;

    // Guarded by this.
    private final ObservedAuthentication authentication = new ObservedAuthentication();
    private @Nullable ListenerApis listener;

    private int apiVersionsResponses;
    private boolean hasRespondedWithoutSasl;
    private boolean isRejected;

    public SessionEvidence(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Observes a request before the broker gets it. */
    public void onRequest(int apiKey) {
        if (apiKey != ApiKeys.API_VERSIONS && isConnectionApi(apiKey)) {
            hasMetSasl = true;
        }
    }

    /** Goes by the key alone, because a broker responds to these without a session whatever the registry calls them. */
    private static boolean isConnectionApi(int apiKey) {
        return ServerAuthenticator.CONNECTION_APIS.contains(apiKey);
    }

    /** Observes a response. The suppliers of the frames are called only while there is something to learn. */
    public void onResponse(RequestId id, Supplier<ByteBuffer> request, Supplier<ByteBuffer> response) {
        if (!isConnectionApi(id.apiKey())) {
            if (!isServed && !canExpire && !isValid()) {
                onOtherResponse(ResponseKind.of(registry, id.apiKey(), id.apiVersion(), response.get()));
            }
        } else if (id.apiKey() != ApiKeys.API_VERSIONS) {
            onSaslResponse(id, request.get(), response.get());
        } else if (!isValid()) {
            ListenerApis.decode(response.get(), id.apiVersion()).ifPresent(this::onApiVersions);
        }
    }

    private synchronized void onOtherResponse(ResponseKind kind) {
        if (kind == ResponseKind.AUTHENTICATION_ERROR) {
            onRejection();
        } else {
            isServed |= kind == ResponseKind.SUCCESS;
            isSaslDisabled |= isServed && !hasMetSasl;
            hasRespondedWithoutSasl |= !hasMetSasl;
        }
    }

    private synchronized void onSaslResponse(RequestId id, ByteBuffer request, ByteBuffer response) {
        try {
            Object requestBody = Catalog.LENIENT_FRAMES.decodeRequest(request).body();
            Object responseBody = Catalog.LENIENT_FRAMES
                    .decodeResponse(response.duplicate(), id.apiKey(), id.apiVersion())
                    .body();
            if (responseBody instanceof SaslHandshakeResponse handshake) {
                isServed = false;
                authentication.onHandshake((SaslHandshakeRequest) requestBody, handshake);
            } else if (responseBody instanceof SaslAuthenticateResponse step && id.apiVersion() > 0) {
                canExpire |= step.sessionLifetimeMs() > 0;
                authentication.onStep((SaslAuthenticateRequest) requestBody, step);
            } else {
                // Version 0 lacks the lifetime, but its sessions expire all the same.
                canExpire = true;
            }
        } catch (KafkaCodecException e) {
            // The lifetime is unknown.
            canExpire = true;
        }
    }

    private synchronized void onApiVersions(ListenerApis apis) {
        listener = apis;
        apiVersionsResponses++;
        isVerified |= !apis.isEmpty() && !apis.hasHandshake();
    }

    /** Notes that the broker has rejected the client, after which no result of another connection applies. */
    public synchronized void onRejection() {
        isRejected = true;
        hasMetSasl = true;
    }

    /** Notes that a session check has succeeded. */
    public synchronized void onVerified() {
        isVerified = true;
    }

    /** Returns whether the broker is known to serve the client for as long as the connection is open. */
    public boolean isValid() {
        return isSaslDisabled || (isVerified && !canExpire);
    }

    public boolean canExpire() {
        return canExpire;
    }

    /** Returns whether the client has attempted SASL, or the broker has rejected it. */
    public boolean hasMetSasl() {
        return hasMetSasl;
    }

    /**
     * Returns how many ApiVersions requests a check starts with. Kafka, the mock and servers close the connection at the second
     * one before authentication, and at the first after the session has expired. Their tests count these requests.
     */
    public synchronized int apiVersionsChecks() {
        if (isVerified) {
            return 1;
        }
        // Any other response has passed that check already, and Kafka gets a proof instead.
        return !hasMetSasl && (hasRespondedWithoutSasl || (listener != null && listener.isKafka())) ? 0 : 2;
    }

    /** Returns whether a check needs a {@link SessionProof} after its ApiVersions requests. */
    public synchronized boolean needsProof() {
        if (authentication.isCurrent() || (isServed && !canExpire)) {
            return false;
        }
        if (listener == null || isRejected || listener.isKafka()) {
            return true;
        }
        // No client can authenticate through a gateway without SaslAuthenticate, so Kafka's own check is enough there.
        boolean hasPassedKafkasCheck = hasRespondedWithoutSasl || apiVersionsResponses > 1;
        return listener.hasHandshake() && (listener.hasAuthenticate() || !hasPassedKafkasCheck);
    }

    /** Returns the proof for this broker, or empty if it has sent no successful ApiVersions response. */
    public synchronized Optional<SessionProof> proof() {
        return Optional.ofNullable(listener).map(ListenerApis::proof);
    }
}
