package dev.wirecord.net.internal.dispatch;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The client connections of a server or proxy, for closing them without dropping calls. Thread-safe. */
public final class OpenConnections {

    private static final int POLL_MS = 5;

    /** How long clients have to close their side. Closing before them could reset a connection, and lose its last response. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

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
     *
     * @param stopAccepting closes the ports
     * @return false if responses were still due at the timeout, or the thread was interrupted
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
        while (true) {
            long now = System.nanoTime();
            boolean isFinished = true;
            for (ClientSocket socket : sockets) {
                // A client that never pauses would keep its connection busy until calls had to be dropped.
                isFinished &= socket.finishCalls(/* readsBacklog= */ now - start < timeoutNanos / 2);
            }
            lastBusy = isFinished ? lastBusy : now;
            if (sockets.isEmpty() || now - lastBusy >= LINGER_NANOS || now - start >= timeoutNanos) {
                return isFinished;
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
