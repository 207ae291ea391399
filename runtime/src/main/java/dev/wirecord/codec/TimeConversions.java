package dev.wirecord.codec;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * Converts the times that are encoded as structs, for generated code. Programs do not need this class. Methods reject a
 * value with an unchecked exception, as those of {@link Conversions} do.
 */
public final class TimeConversions {

    private static final int NANOS_PER_SECOND = 1_000_000_000;

    private TimeConversions() {}

    /** Returns the instant with these seconds since 1970 and nanoseconds of the second. */
    public static Instant toInstant(long seconds, int nanos) {
        return Instant.ofEpochSecond(seconds, checkNanos(nanos));
    }

    /** Returns the sum of the seconds and the nanoseconds, which must not be negative. */
    public static Duration toDuration(long seconds, int nanos) {
        return Duration.ofSeconds(seconds, checkNanos(nanos));
    }

    /** Returns the date and time of an instant in UTC. */
    public static LocalDateTime toLocalDateTime(long seconds, int nanos) {
        return LocalDateTime.ofEpochSecond(seconds, checkNanos(nanos), ZoneOffset.UTC);
    }

    /** Returns an instant at an offset. */
    public static OffsetDateTime toOffsetDateTime(long seconds, int nanos, int offsetSeconds) {
        ZoneOffset offset = offsetSeconds == 0 ? ZoneOffset.UTC : ZoneOffset.ofTotalSeconds(offsetSeconds);
        return OffsetDateTime.of(LocalDateTime.ofEpochSecond(seconds, checkNanos(nanos), offset), offset);
    }

    /** Returns an instant in a zone. An empty zone id is UTC. */
    public static ZonedDateTime toZonedDateTime(long seconds, int nanos, String zone) {
        return ZonedDateTime.ofInstant(toInstant(seconds, nanos), zone.isEmpty() ? ZoneOffset.UTC : toZone(zone));
    }

    private static ZoneId toZone(String id) {
        try {
            return ZoneId.of(id);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("unknown time zone " + Conversions.quote(id), e);
        }
    }

    /** Returns the id of a time's zone. It is empty for {@link ZoneOffset#UTC}, so that it equals Kafka's default. */
    public static String zoneId(ZonedDateTime time) {
        return time.getZone().equals(ZoneOffset.UTC) ? "" : time.getZone().getId();
    }

    private static int checkNanos(int nanos) {
        if (nanos < 0 || nanos >= NANOS_PER_SECOND) {
            throw new IllegalArgumentException("nanos must be from 0 to 999999999, but was " + nanos);
        }
        return nanos;
    }
}
