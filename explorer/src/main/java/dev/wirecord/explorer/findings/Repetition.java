package dev.wirecord.explorer.findings;

import java.time.Duration;
import java.time.Instant;

/** Detects a lookup that is repeated in quick succession, as clients do while they cannot reach the broker that it returns. */
final class Repetition {

    private static final int MIN_COUNT = 3;

    /** A healthy client also sends a few lookups when it starts. */
    private static final Duration MIN_SPAN = Duration.ofMillis(1_500);

    /** Above librdkafka's maximum reconnect backoff of 10 s, and far below the periodic refresh of 5 minutes. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(12);

    private Instant start = Instant.MIN;
    private Instant last = Instant.MIN;
    private int subject;
    private long count;

    /**
     * Adds a lookup, and returns whether it is part of a retry loop.
     *
     * @param hash the hash of the requested names
     * @param lastOtherCause when the client last had another reason for a lookup, such as an error
     * @param lastRestart when the client may last have restarted
     */
    boolean add(Instant time, int hash, Instant lastOtherCause, Instant lastRestart) {
        boolean isExplained = !lastOtherCause.isBefore(last) || !lastRestart.isBefore(last);
        if (hash != subject || time.isAfter(last.plus(MAX_PAUSE)) || isExplained) {
            start = time;
            subject = hash;
            count = 0;
        }
        last = time;
        count++;
        return count >= MIN_COUNT && !time.isBefore(start.plus(MIN_SPAN));
    }
}
