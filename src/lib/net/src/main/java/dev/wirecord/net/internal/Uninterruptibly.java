package dev.wirecord.net.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for a bounded time regardless of interrupts, so that a cancelled task still finishes closing its resources. */
public final class Uninterruptibly {

    /** A wait such as {@link java.util.concurrent.CountDownLatch#await(long, TimeUnit)}, which returns false on timeout. */
    public interface TimedWait {
        boolean await(long timeout, TimeUnit unit) throws InterruptedException;
    }

    private Uninterruptibly() {}

    /** Repeats a wait after each interrupt, and returns its result. An interrupted thread remains interrupted. */
    public static boolean await(Duration timeout, TimedWait wait) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return wait.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Sleeps for the whole duration. An interrupted thread remains interrupted. */
    public static void sleep(Duration duration) {
        await(duration, (left, unit) -> {
            unit.sleep(left);
            return true;
        });
    }
}
