package dev.wirecord.jmh.service;

/**
 * How a service's handler spends its time.
 *
 * @param blocks whether it runs on a virtual thread and sleeps there. Otherwise it runs on the I/O thread and schedules its response
 * @param rejectsHalf whether it rejects every second call
 */
public record Handler(boolean blocks, int delayMs, boolean rejectsHalf) {

    /** Returns a handler that responds after a delay, without blocking. */
    public static Handler asynchronous(int delayMs) {
        return new Handler(false, delayMs, false);
    }

    /** Returns a handler that blocks for a delay. */
    public static Handler blocking(int delayMs) {
        return new Handler(true, delayMs, false);
    }

    /** Returns a handler that responds at once, and rejects every second call. */
    public static Handler rejectingHalf() {
        return new Handler(false, 0, true);
    }
}
