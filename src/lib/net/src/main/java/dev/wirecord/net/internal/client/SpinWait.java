package dev.wirecord.net.internal.client;

import java.util.concurrent.CompletableFuture;

/**
 * Spins briefly before a caller blocks. A broker on the same machine responds faster than the operating system wakes a
 * thread.
 */
final class SpinWait {

    private static final long MAX_SPIN_NANOS = 100_000;

    private volatile boolean isFast;

    /** Records the latency of a response. */
    void recordResponse(long sentAt) {
        boolean wasFast = System.nanoTime() - sentAt < MAX_SPIN_NANOS;
        if (isFast != wasFast) {
            isFast = wasFast;
        }
    }

    /** Spins until the response arrives or the limit is reached, unless the last response was slow. */
    void spin(CompletableFuture<?> response) {
        long start = System.nanoTime();
        while (isFast && !response.isDone() && System.nanoTime() - start < MAX_SPIN_NANOS) {
            Thread.onSpinWait();
        }
    }
}
