package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects one client's connection with the {@link SaslProbe} of its broker. The first ApiVersions response decides whether
 * to probe, and an accepted SaslHandshake revokes the result. Thread-safe.
 */
public final class SaslDetector {

    /** A SaslHandshake response starts with its error code, after the size and the correlation id. */
    private static final int ERROR_CODE_OFFSET = 2 * Integer.BYTES;

    // Guarded by this.

    /** The responses that are due for the ApiVersions requests before the first other request. */
    private long dueOffers;

    /** The version of the ApiVersions response that is due next, or -1 if it is not needed. */
    private int offerVersion = -1;

    private boolean hasOtherRequest;
    private boolean isHandshakeDue;
    private @Nullable ListenerApis listener;
    private SaslProbe.@Nullable Verdict verdict;

    public SaslDetector() {}

    /** Returns whether a probe has found SASL disabled. Call it only while the broker stalls, since that result expires. */
    public synchronized boolean isSaslProbablyDisabled() {
        return verdict != null && verdict.isSaslDisabled();
    }

    /** Observes a request before the broker gets it. */
    public synchronized void onRequest(int apiKey, int apiVersion) {
        if (hasOtherRequest) {
            return;
        }
        if (apiKey != ApiKeys.API_VERSIONS) {
            hasOtherRequest = true;
            isHandshakeDue = apiKey == ApiKeys.SASL_HANDSHAKE;
        } else if (dueOffers++ == 0 && listener == null) {
            offerVersion = apiVersion;
        }
    }

    /**
     * Observes a response of the broker, and returns whether to {@link #probe}.
     *
     * @param frame is called only for a connection's first few responses
     */
    public synchronized boolean onResponse(Supplier<ByteBuffer> frame) {
        if (dueOffers > 0) {
            dueOffers--;
            int version = offerVersion;
            offerVersion = -1;
            return version >= 0 && readOffer(frame.get(), version);
        }
        if (isHandshakeDue && verdict != null && !isIllegalSaslState(frame.get())) {
            verdict.revoke();
        }
        isHandshakeDue = false;
        return false;
    }

    /** Returns whether the listener can be probed, and the client may need that. */
    private boolean readOffer(ByteBuffer frame, int version) {
        listener = ListenerApis.decode(frame, version).orElse(null);
        return listener != null && listener.isKafka() && !isHandshakeDue;
    }

    /** Returns whether a SaslHandshake response is the one that a listener without SASL sends. */
    private static boolean isIllegalSaslState(ByteBuffer frame) {
        return frame.remaining() >= ERROR_CODE_OFFSET + Short.BYTES
                && frame.getShort(frame.position() + ERROR_CODE_OFFSET) == KafkaError.ILLEGAL_SASL_STATE.code();
    }

    /** Starts a probe in the background, or uses a recent one. */
    public synchronized void probe(SaslProbe probe, SaslProbe.Broker broker) {
        if (listener != null) {
            verdict = probe.verdict(broker, listener.proof());
        }
    }
}
