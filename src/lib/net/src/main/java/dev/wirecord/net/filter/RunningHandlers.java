package dev.wirecord.net.filter;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the unfinished handlers of one chain, which can outlive their calls and connections. Thread-safe. */
final class RunningHandlers {

    /** Polling spares each call a lock. */
    private static final int POLL_MS = 5;

    private final AtomicInteger count = new AtomicInteger();

    /** Counts a handler until a stage completes. */
    void add(CompletionStage<Void> finished) {
        count.incrementAndGet();
        var _ = finished.thenRun(count::decrementAndGet);
    }

    /** Waits until no handler runs, and returns false on timeout or interrupt. */
    boolean await(Duration timeout) {
        long start = System.nanoTime();
        while (count.get() > 0) {
            if (System.nanoTime() - start >= TimeUnit.NANOSECONDS.convert(timeout)) {
                return false;
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
