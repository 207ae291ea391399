package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsResponse;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a broker serves one connection without SASL, from its response to the first request other than ApiVersions.
 * Until then, a {@link SaslProbe} can give a hint. Thread-safe.
 */
public final class SaslDetector {

    /** A SaslHandshake response starts with its error code, after the size and the correlation id. */
    private static final int ERROR_CODE_OFFSET = 2 * Integer.BYTES;

    private enum Evidence {
        NONE,
        /** The broker has responded to a request, but possibly with an authentication error. */
        RESPONDED,
        SERVED,
        SASL
    }

    private volatile Evidence evidence = Evidence.NONE;

    // Guarded by this.

    /** The responses that are due for the ApiVersions requests before the first other request. */
    private long dueOffers;

    /** The version of the ApiVersions response that is due next, or -1 if it is not needed. */
    private int offerVersion = -1;

    private boolean hasOtherRequest;
    private boolean hasOtherResponse;
    private int otherApiKey;
    private int otherVersion;

    /** Null if any response proves that the listener has SASL disabled, or the offer is not known. */
    private @Nullable SessionProof proof;

    private boolean hasOffer;
    private SaslProbe.@Nullable Verdict verdict;

    public SaslDetector() {}

    /** Returns whether the broker has served this connection without SASL. */
    public boolean isSaslDisabled() {
        return evidence == Evidence.SERVED;
    }

    /** Returns whether the listener probably has SASL disabled. Call it only while the broker stalls, since a probe's result expires. */
    public synchronized boolean isSaslProbablyDisabled() {
        return evidence == Evidence.NONE ? verdict != null && verdict.isSaslDisabled() : evidence != Evidence.SASL;
    }

    /** Observes a request before the broker gets it. */
    public synchronized void onRequest(int apiKey, int apiVersion) {
        if (apiKey == ApiKeys.API_VERSIONS && !hasOtherRequest) {
            if (dueOffers++ == 0 && !hasOffer) {
                offerVersion = apiVersion;
            }
        } else if (!hasOtherRequest) {
            hasOtherRequest = true;
            otherApiKey = apiKey;
            otherVersion = apiVersion;
        }
        if ((apiKey == ApiKeys.SASL_HANDSHAKE || apiKey == ApiKeys.SASL_AUTHENTICATE) && evidence != Evidence.SERVED) {
            evidence = Evidence.SASL;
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
            return version >= 0 && readOffer(frame.get(), version) && !hasOtherRequest;
        }
        if (hasOtherRequest && !hasOtherResponse) {
            hasOtherResponse = true;
            readOtherResponse(frame);
        }
        return false;
    }

    /** Returns whether the listener can be probed. */
    private boolean readOffer(ByteBuffer frame, int version) {
        try {
            ApiVersionsResponse offer = SaslProbe.decodeOffer(frame, version);
            hasOffer = offer.errorCode() == KafkaError.NONE.code();
            proof = SessionProof.isNeeded(offer) ? SessionProof.of(offer).orElse(null) : null;
            return proof != null && SessionProof.isKafka(offer);
        } catch (KafkaCodecException e) {
            return false;
        }
    }

    private void readOtherResponse(Supplier<ByteBuffer> frame) {
        if (otherApiKey == ApiKeys.SASL_HANDSHAKE) {
            if (verdict != null && !isIllegalSaslState(frame.get())) {
                verdict.revoke();
            }
        } else if (evidence != Evidence.NONE) {
            return;
        } else if (proof == null ? !hasOffer && otherApiKey == ApiKeys.METADATA : proof.apiKey() == otherApiKey) {
            evidence = new SessionProof(otherApiKey, otherVersion).isServedIn(frame.get())
                    ? Evidence.SERVED
                    : Evidence.SASL;
        } else {
            evidence = hasOffer && proof == null ? Evidence.SERVED : Evidence.RESPONDED;
        }
    }

    /** Returns whether a SaslHandshake response is the one that a listener without SASL sends. */
    private static boolean isIllegalSaslState(ByteBuffer frame) {
        return frame.remaining() >= ERROR_CODE_OFFSET + Short.BYTES
                && frame.getShort(frame.position() + ERROR_CODE_OFFSET) == KafkaError.ILLEGAL_SASL_STATE.code();
    }

    /** Starts a probe in the background, or uses a recent one. */
    public synchronized void probe(SaslProbe probe, SaslProbe.Broker broker) {
        if (proof != null) {
            verdict = probe.verdict(broker, proof);
        }
    }
}
