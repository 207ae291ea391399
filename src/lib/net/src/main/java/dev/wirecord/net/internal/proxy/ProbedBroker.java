package dev.wirecord.net.internal.proxy;

import dev.wirecord.net.internal.limits.SafeLogger;
import dev.wirecord.net.internal.relay.SaslProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Gives a {@link SaslProbe} access to the broker of a proxied connection, on one of the proxy's threads. */
record ProbedBroker(UpstreamConnection relayed, Executor threads) implements SaslProbe.Broker {
    private static final Logger LOG = SafeLogger.of(ProbedBroker.class);

    @Override
    public String address() {
        return relayed.address();
    }

    @Override
    public void onClose(Runnable action) {
        relayed.transport().onClose(action);
    }

    @Override
    public CompletionStage<List<ByteBuffer>> sendSeparately(List<ByteBuffer> requests, Duration timeout) {
        return CompletableFuture.supplyAsync(() -> send(requests, timeout), threads);
    }

    private List<ByteBuffer> send(List<ByteBuffer> requests, Duration timeout) {
        List<ByteBuffer> responses = new ArrayList<>();
        try (UpstreamConnection probe = relayed.dialAgain(timeout)) {
            for (ByteBuffer request : requests) {
                responses.add(probe.call(request, timeout));
            }
        } catch (SocketTimeoutException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Broker " + relayed + " closed the connection of a probe", e);
        }
        return responses;
    }
}
