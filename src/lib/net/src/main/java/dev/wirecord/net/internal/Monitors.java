package dev.wirecord.net.internal;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Timed waits on object monitors. */
public final class Monitors {
    private Monitors() {}

    /**
     * Waits until a condition holds. The caller holds the monitor.
     *
     * @return false on timeout, or if the thread is interrupted, which it then remains
     */
    public static boolean await(Object monitor, BooleanSupplier condition, long timeoutNanos) {
        if (condition.getAsBoolean()) {
            return true;
        }
        long start = System.nanoTime();
        try {
            for (long left = timeoutNanos; left > 0; left = timeoutNanos - (System.nanoTime() - start)) {
                TimeUnit.NANOSECONDS.timedWait(monitor, left);
                if (condition.getAsBoolean()) {
                    return true;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
