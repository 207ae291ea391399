package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.transport.SendQueues;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The client connections of a server or proxy, for closing them without dropping calls. Thread-safe. */
public final class OpenConnections {

    private static final int POLL_MS = 5;

    /** How long clients that do not close their side must be silent. A request after the close would reset the connection. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    /** TCP can delay the acknowledgement of delivered data for this long. */
    private static final Duration ACK_DELAY = Duration.ofMillis(200);

    private final Set<ClientSocket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean isFinishing;

    void add(ClientSocket socket) {
        sockets.add(socket);
    }

    boolean isFinishing() {
        return isFinishing;
    }

    void remove(ClientSocket socket) {
        sockets.remove(socket);
    }

    /**
     * Ends each connection once the requests that have arrived on it have their responses, or for a service those in flight.
     * Then waits for clients that still send or receive, because a reset would discard the responses that they have not read.
     *
     * @param stopAccepting closes the ports
     * @return false if responses were still due or undelivered at the timeout, or the thread was interrupted
     * @throws IllegalArgumentException if the timeout is negative
     */
    public boolean finishCalls(Duration timeout, Runnable stopAccepting) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("timeout must not be negative, but was " + timeout);
        }
        long start = System.nanoTime();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        stopAccepting.run();
        isFinishing = true;
        long lastBusy = start;
        long lingerStart = start;
        while (true) {
            long now = System.nanoTime();
            boolean isFinished = true;
            for (ClientSocket socket : sockets) {
                // A client that never pauses would keep its connection busy until calls had to be dropped.
                isFinished &= socket.finishCalls(/* readsBacklog= */ now - start < timeoutNanos / 2);
            }
            if (!isFinished) {
                lastBusy = now;
                lingerStart = now;
            }
            if (sockets.isEmpty()) {
                return isFinished;
            }
            if (now - start >= timeoutNanos) {
                return isFinished && !mayLoseResponses(now, lastBusy);
            }
            if (now - lingerStart >= LINGER.toNanos()
                    && sockets.stream().noneMatch(socket -> socket.transport().isActive(LINGER))) {
                if (!hasUndeliveredResponses()) {
                    return true;
                }
                lingerStart = now;
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /** Returns whether closing now could cost a client responses, the last of which was written at {@code lastBusy}. */
    private boolean mayLoseResponses(long now, long lastBusy) {
        long since = now - Math.min(now - lastBusy, LINGER.toNanos());
        return sockets.stream().anyMatch(socket -> socket.hasRejectedCallSince(since))
                || (now - lastBusy > ACK_DELAY.toNanos() && hasUndeliveredResponses());
    }

    private boolean hasUndeliveredResponses() {
        SendQueues queues = SendQueues.read();
        return sockets.stream().anyMatch(socket -> socket.hasUndeliveredResponses(queues));
    }
}
