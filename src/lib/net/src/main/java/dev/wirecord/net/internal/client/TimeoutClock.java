package dev.wirecord.net.internal.client;

/**
 * The clock for request timeouts, in nanoseconds. It stands still while the broker is known not to accept requests. Thread-safe.
 */
final class TimeoutClock {

    private record Pauses(long end, long total, long longest) {}

    private volatile Pauses pauses = new Pauses(System.nanoTime(), 0, 0);

    /** Converts the current {@link System#nanoTime} to this clock. */
    long at(long now) {
        Pauses current = pauses;
        return now + Math.max(0, current.end() - now) - current.total();
    }

    /** Stops the clock from now on. Overlapping pauses count once. */
    synchronized void pause(long nanos) {
        long now = System.nanoTime();
        Pauses current = pauses;
        long added = nanos - Math.max(0, current.end() - now);
        if (added > 0) {
            pauses = new Pauses(now + nanos, current.total() + added, Math.max(nanos, current.longest()));
        }
    }

    long remainingPause() {
        return Math.max(0, pauses.end() - System.nanoTime());
    }

    long longestPause() {
        return pauses.longest();
    }
}
