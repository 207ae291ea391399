package org.example.billing;

import java.time.Duration;

/** An adapter that replaces a built-in mapping. */
final class NanosAdapter {

    private NanosAdapter() {}

    static long toWire(Duration duration) {
        return duration.toNanos();
    }

    static Duration fromWire(long nanos) {
        return Duration.ofNanos(nanos);
    }
}
