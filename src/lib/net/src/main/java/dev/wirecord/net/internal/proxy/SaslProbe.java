package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.internal.authentication.ClientAuthenticator;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out early whether a broker's listener has SASL disabled, so that the filters' own responses need no session check with
 * a broker that may have stalled by then. The client's connection cannot be used for that: a SASL listener would close it.
 * Thread-safe.
 */
final class SaslProbe {
    private static final Logger LOG = System.getLogger(SaslProbe.class.getName());

    /** Short, because a client waits, and a failed probe only leaves the session check on. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private enum Sasl {
        DISABLED,
        ENABLED,
        UNKNOWN
    }

    /** What is known about one broker address. */
    private static final class Listener {
        /** Guarded by the probe. */
        private int connections;

        /** Written under this monitor, which makes concurrent connections share one request. */
        private volatile @Nullable Sasl sasl;

        synchronized Sasl sasl(UpstreamConnection broker) {
            Sasl known = sasl;
            if (known == null) {
                known = probe(broker);
                sasl = known;
            }
            return known;
        }
    }

    private final Map<String, Listener> listeners = new HashMap<>();

    /** Returns whether a broker serves the connection without SASL. Blocks unless another connection has found that out. */
    boolean isSaslDisabled(UpstreamConnection broker) {
        String address = broker.address();
        Listener listener = acquire(address);
        broker.transport().onClose(() -> release(address, listener));
        return listener.sasl(broker) == Sasl.DISABLED;
    }

    private synchronized Listener acquire(String address) {
        Listener listener = listeners.computeIfAbsent(address, any -> new Listener());
        listener.connections++;
        return listener;
    }

    /**
     * Forgets a listener with its last connection, because the broker may restart with SASL. ENABLED is safe to keep, and each
     * probe of such a listener counts as a failed authentication.
     */
    private synchronized void release(String address, Listener listener) {
        if (--listener.connections == 0 && listener.sasl != Sasl.ENABLED) {
            listeners.remove(address);
        }
    }

    private static Sasl probe(UpstreamConnection broker) {
        try (UpstreamConnection probe = broker.openAnother(TIMEOUT)) {
            short error = probe.call(new SaslHandshakeRequest("PLAIN"), ClientAuthenticator.HANDSHAKE_VERSION, TIMEOUT)
                    .errorCode();
            // A SASL listener accepts the mechanism or responds with UNSUPPORTED_SASL_MECHANISM.
            return error == KafkaError.ILLEGAL_SASL_STATE.code() ? Sasl.DISABLED : Sasl.ENABLED;
        } catch (IOException | KafkaCodecException e) {
            LOG.log(Level.DEBUG, "Cannot find out whether broker " + broker + " requires SASL", e);
            return Sasl.UNKNOWN;
        }
    }
}
