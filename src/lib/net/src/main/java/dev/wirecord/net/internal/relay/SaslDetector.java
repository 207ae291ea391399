package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Finds out whether a broker serves one connection without SASL, so that the filters' own responses need no session check with
 * a broker that may have stalled by then. It does if it serves a request other than ApiVersions before any SASL request, or if
 * a {@link SaslProbe} says so. Thread-safe.
 */
public final class SaslDetector {

    private volatile boolean isSaslDisabled;

    // Guarded by this.

    /** The ApiVersions requests minus all responses. Negative once the broker has served another request. */
    private long balance;

    private boolean hasRequest;
    private boolean hasSaslRequest;

    /** The version of the first request while its response is due, if it is ApiVersions; otherwise -1. */
    private int offerVersion = -1;

    public SaslDetector() {}

    /** Returns whether the broker is known to serve the connection without SASL. */
    public boolean isSaslDisabled() {
        return isSaslDisabled;
    }

    /** Observes a request before the broker gets it. */
    public synchronized void onRequest(int apiKey, int apiVersion) {
        if (apiKey == ApiKeys.API_VERSIONS) {
            balance++;
            offerVersion = hasRequest ? offerVersion : apiVersion;
        }
        hasRequest = true;
        hasSaslRequest |= apiKey == ApiKeys.SASL_HANDSHAKE || apiKey == ApiKeys.SASL_AUTHENTICATE;
    }

    /**
     * Observes a response of the broker, and returns whether to {@link #probe} before the client gets it.
     *
     * @param frame is called only for the connection's first ApiVersions response
     */
    public synchronized boolean onResponse(Supplier<ByteBuffer> frame) {
        if (!hasSaslRequest && --balance < 0) {
            isSaslDisabled = true;
        }
        int version = offerVersion;
        offerVersion = -1;
        return version >= 0 && !hasSaslRequest && SaslProbe.isNeeded(frame.get(), version);
    }

    /** Completes when the probe has ended. The future never fails. */
    public CompletableFuture<Void> probe(SaslProbe probe, SaslProbe.Broker broker) {
        return probe.isSaslDisabled(broker)
                .thenAccept(isDisabled -> {
                    if (isDisabled) {
                        isSaslDisabled = true;
                    }
                })
                .toCompletableFuture();
    }
}
