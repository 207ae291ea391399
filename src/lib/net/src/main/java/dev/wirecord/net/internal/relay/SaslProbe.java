package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tests whether a broker's listener has SASL disabled, once for all open connections to it. A SASL listener closes a connection
 * at its second ApiVersions request, so the probe needs a connection of its own. Unlike a SaslHandshake, that does not count
 * as a failed authentication. Thread-safe.
 */
public final class SaslProbe {
    private static final Logger LOG = System.getLogger(SaslProbe.class.getName());

    /** Short, because a client waits, and a failed probe only leaves the session check on. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** A client's connection to a broker. */
    public interface Broker {

        /** Returns the address, which must identify the broker's listener. */
        String address();

        /** Runs an action when the connection has closed. */
        void onClose(Runnable action);

        /**
         * Sends a request twice on a new connection, and closes that connection. It may block.
         *
         * @return the response frames that have arrived before the broker closed the connection. It fails after the timeout
         */
        CompletionStage<List<ByteBuffer>> sendTwice(ByteBuffer request, Duration timeout);
    }

    private enum Sasl {
        DISABLED,
        ENABLED,
        UNKNOWN
    }

    /** What is known about one broker address. */
    private static final class Listener {
        private final AtomicBoolean isProbed = new AtomicBoolean();
        private final CompletableFuture<Sasl> sasl = new CompletableFuture<>();

        /** Guarded by the probe. */
        private int connections;
    }

    private final Map<String, Listener> listeners = new HashMap<>();

    public SaslProbe() {}

    /**
     * Returns whether an ApiVersions response is Kafka's, which offers SaslHandshake with or without SASL. The mock and servers
     * offer it only if they use it, and a probe would show in the exchanges that their tests check. They lack UpdateFeatures.
     */
    static boolean isNeeded(ByteBuffer response, int version) {
        try {
            return decode(response, version).apiKeys().stream()
                    .map(api -> (int) api.apiKey())
                    .toList()
                    .containsAll(List.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.UPDATE_FEATURES));
        } catch (KafkaCodecException e) {
            return false;
        }
    }

    /** Completes with whether the broker serves the connection without SASL. The stage never fails. */
    CompletionStage<Boolean> isSaslDisabled(Broker broker) {
        String address = broker.address();
        Listener listener = acquire(address);
        broker.onClose(() -> release(address, listener));
        if (!listener.isProbed.getAndSet(true)) {
            var unused = probe(broker).thenAccept(listener.sasl::complete);
        }
        return listener.sasl.thenApply(sasl -> sasl == Sasl.DISABLED);
    }

    private synchronized Listener acquire(String address) {
        Listener listener = listeners.computeIfAbsent(address, any -> new Listener());
        listener.connections++;
        return listener;
    }

    /**
     * Forgets a listener with its last connection, because the broker may restart with SASL. ENABLED is safe to keep, and such a
     * listener logs each probe.
     */
    private synchronized void release(String address, Listener listener) {
        if (--listener.connections == 0 && listener.sasl.getNow(Sasl.UNKNOWN) != Sasl.ENABLED) {
            listeners.remove(address);
        }
    }

    private static CompletionStage<Sasl> probe(Broker broker) {
        RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, 0, 0, "wirecord-sasl-probe");
        byte[] request = Catalog.FRAMES.encodeRequest(header, new ApiVersionsRequestBuilder().build());
        return CompletableFuture.completedFuture(ByteBuffer.wrap(request))
                .thenCompose(frame -> broker.sendTwice(frame, TIMEOUT))
                .thenApply(SaslProbe::interpret)
                .exceptionally(error -> {
                    LOG.log(
                            Level.DEBUG,
                            "Cannot find out whether broker " + broker.address() + " requires SASL",
                            error);
                    return Sasl.UNKNOWN;
                });
    }

    private static Sasl interpret(List<ByteBuffer> responses) {
        // A SASL listener responds to any number of requests that it rejects.
        if (responses.isEmpty()
                || responses.stream().anyMatch(frame -> decode(frame, 0).errorCode() != 0)) {
            return Sasl.UNKNOWN;
        }
        return responses.size() == 1 ? Sasl.ENABLED : Sasl.DISABLED;
    }

    private static ApiVersionsResponse decode(ByteBuffer response, int version) {
        return (ApiVersionsResponse) Catalog.FRAMES
                .decodeResponse(response.duplicate(), ApiKeys.API_VERSIONS, version)
                .body();
    }
}
