package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.Monitors;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The state of one connection as the pipeline sees it, without the socket. Thread-safe. */
public final class ClientSession {
    private boolean isClosed;

    /**
     * Delays the current request, and with it all later ones of the connection.
     *
     * @throws IOException if the connection is closed meanwhile
     */
    public void pause(Duration delay) throws IOException {
        if (!delay.isZero()) {
            await(() -> false, TimeUnit.NANOSECONDS.convert(delay));
        }
    }

    /**
     * Waits for a future to complete, normally or not.
     *
     * @throws IOException if the connection is closed meanwhile
     */
    public void await(CompletableFuture<?> future) throws IOException {
        if (!future.isDone()) {
            var unused = future.whenComplete((result, error) -> wake());
            await(future::isDone, Long.MAX_VALUE);
        }
    }

    private synchronized void await(BooleanSupplier condition, long nanos) throws IOException {
        Monitors.await(this, () -> isClosed || condition.getAsBoolean(), nanos);
        if (isClosed || Thread.currentThread().isInterrupted()) {
            throw new IOException("closed while a request was waiting");
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
