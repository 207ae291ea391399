package dev.wirecord.json.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.UUID;

/** The values that implicit JSON writes as strings. The texts are those of Jackson's ISO-8601 output, and are stored. */
final class ImplicitStrings {

    /** The java.time classes that {@link #convert} accepts, for error messages. */
    static final String TIME_CLASSES =
            "Instant, LocalDate, LocalTime, LocalDateTime, OffsetTime, OffsetDateTime, ZonedDateTime, Duration, Period";

    private ImplicitStrings() {}

    /** Returns the text of such a value, and any other value unchanged. */
    static Object convert(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        // The toString() of these omits the seconds if they are zero.
        if (value instanceof LocalTime time) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        }
        if (value instanceof LocalDateTime time) {
            return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time);
        }
        if (value instanceof OffsetDateTime || value instanceof ZonedDateTime) {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format((TemporalAccessor) value);
        }
        boolean hasIsoText = value instanceof Instant
                || value instanceof LocalDate
                || value instanceof OffsetTime
                || value instanceof Duration
                || value instanceof Period;
        return hasIsoText || value instanceof UUID ? value.toString() : value;
    }
}
