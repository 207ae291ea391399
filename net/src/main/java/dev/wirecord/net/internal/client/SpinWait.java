package dev.wirecord.net.internal.client;

import java.util.concurrent.CompletableFuture;

/**
 * How soon a broker answers. One on the same machine takes less time than the system needs to wake a thread, so whoever waits for
 * it stays awake for a moment.
 */
final class SpinWait {

    private static final long MOMENT_NANOS = 100_000;

    private volatile boolean isQuick;

    /** Notes an answer. */
    void answered(long sentAt) {
        boolean wasQuick = System.nanoTime() - sentAt < MOMENT_NANOS;
        if (isQuick != wasQuick) {
            isQuick = wasQuick;
        }
    }

    /** Returns when the response is there, or after a moment; at once where answers take longer. */
    void stayAwake(CompletableFuture<?> response) {
        long start = System.nanoTime();
        while (isQuick && !response.isDone() && System.nanoTime() - start < MOMENT_NANOS) {
            Thread.onSpinWait();
        }
    }
}
