package dev.wirecord.junit;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition of the mock. */
final class Poller {

    private static final long PERIOD_MILLIS = 10;

    private Poller() {}

    /** Waits until a condition holds, and returns false at the timeout or at an interrupt, which stays set. */
    static boolean await(BooleanSupplier condition, Duration timeout) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                return false;
            }
            try {
                Thread.sleep(PERIOD_MILLIS);
            } catch (InterruptedException e) {
                // Reading the mock must work on an interrupted thread, as it does outside a sweep.
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
