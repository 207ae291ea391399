package dev.wirecord.logical;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.OptionalInt;

/** Looks up time zone rules. The browser script replaces this class with one that uses the browser's rules. */
final class ZoneOffsets {

    private ZoneOffsets() {}

    /** Returns a zone's offset from UTC in seconds; empty for an unknown zone or an instant out of range. */
    static OptionalInt at(String zone, long epochSeconds) {
        try {
            return OptionalInt.of(ZoneId.of(zone)
                    .getRules()
                    .getOffset(Instant.ofEpochSecond(epochSeconds))
                    .getTotalSeconds());
        } catch (DateTimeException e) {
            return OptionalInt.empty();
        }
    }
}
