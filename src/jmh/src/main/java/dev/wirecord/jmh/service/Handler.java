package dev.wirecord.jmh.service;

/**
 * How a service's handler spends its time.
 *
 * @param blocks whether it runs on a virtual thread and sleeps there. Otherwise it runs on the I/O thread and schedules its response
 */
public record Handler(boolean blocks, int delayMs) {

    /** Returns a handler that responds after a delay, without blocking. */
    public static Handler asynchronous(int delayMs) {
        return new Handler(false, delayMs);
    }

    /** Returns a handler that blocks for a delay. */
    public static Handler blocking(int delayMs) {
        return new Handler(true, delayMs);
    }
}
