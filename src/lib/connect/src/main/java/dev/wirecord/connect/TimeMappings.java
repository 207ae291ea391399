package dev.wirecord.connect;

import dev.wirecord.codec.Conversions;
import dev.wirecord.codec.TimeConversions;
import dev.wirecord.json.internal.StructValues;
import dev.wirecord.json.internal.TimeFormat;
import dev.wirecord.logical.LogicalType.Kind;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/** Maps times to and from Connect's Timestamp, Date and Time. A time that they cannot hold has its JSON text. */
@SuppressWarnings("JavaUtilDate") // Connect's logical types require it
final class TimeMappings {
    private TimeMappings() {}

    /** Returns the mapping of a time for sinks. */
    static ScalarMapping of(Kind kind, boolean truncatesToMillis) {
        return switch (kind) {
            case EPOCH_MILLIS -> new ScalarMapping(Timestamp.builder(), wire -> new Date((Long) wire));
            case DURATION_MILLIS -> new ScalarMapping(SchemaBuilder.int64(), wire -> wire);
            case EPOCH_DAYS ->
                new ScalarMapping(
                        org.apache.kafka.connect.data.Date.builder(),
                        wire -> new Date(TimeUnit.DAYS.toMillis((Long) wire)));
            case TIME_NANOS ->
                truncatesToMillis ? new ScalarMapping(Time.builder(), TimeMappings::timeOfDay) : text(kind);
            case INSTANT, LOCAL_DATE_TIME ->
                truncatesToMillis ? new ScalarMapping(Timestamp.builder(), TimeMappings::timestamp) : text(kind);
            case OFFSET_DATE_TIME, ZONED_DATE_TIME, DURATION -> text(kind);
            case PLAIN,
                    ENUM,
                    ERROR_CODE,
                    FLOAT32,
                    URI,
                    CURRENCY,
                    ZONE_ID,
                    ZONE_OFFSET,
                    YEAR_MONTH,
                    MONTH_DAY,
                    PERIOD,
                    TEXT,
                    JSON,
                    JSON_NON_NULL,
                    JSON_OBJECT,
                    JSON_ARRAY,
                    DECIMAL,
                    OPTIONAL,
                    MAP,
                    UNION,
                    UNION_CASE -> throw new IllegalArgumentException("kind must be a time, but was " + kind);
        };
    }

    private static ScalarMapping text(Kind kind) {
        TimeFormat format = TimeFormat.of(kind);
        return new ScalarMapping(
                SchemaBuilder.string(),
                wire -> format.format(wire instanceof StructValues struct ? struct.parts() : List.of(wire)));
    }

    private static Date timeOfDay(Object wire) {
        return truncate(
                LocalDate.EPOCH.atTime(LocalTime.ofNanoOfDay((Long) wire)).toInstant(ZoneOffset.UTC));
    }

    private static Date timestamp(Object wire) {
        List<Object> parts = ((StructValues) wire).parts();
        return truncate(TimeConversions.toInstant((Long) parts.get(0), ((Long) parts.get(1)).intValue()));
    }

    private static Date truncate(Instant instant) {
        return new Date(Conversions.toMillis(instant));
    }

    /** Converts a source's Timestamp, Date or Time to the JSON text of a time; empty if the kind cannot hold it. */
    static Optional<String> toText(Kind kind, Date date) {
        return toText(kind, kind.isTimeStruct() ? toInstant(date) : Instant.ofEpochMilli(date.getTime()));
    }

    /** Converts an instant, which stands for a local time in UTC, as {@link #toText(Kind, Date)} does. */
    static Optional<String> toText(Kind kind, Instant instant) {
        LocalDateTime utc = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
        return switch (TimeFormat.of(kind).syntax()) {
            case TIMESTAMP, ZONED_TIMESTAMP -> Optional.of(instant.toString());
            case LOCAL_TIMESTAMP -> Optional.of(utc.toString());
            case DATE -> Optional.of(toDate(instant).toString());
            case TIME_OF_DAY -> Optional.of(toTimeOfDay(instant).toString());
            case DURATION -> Optional.empty();
        };
    }

    static Instant toInstant(Date date) {
        // java.sql.Timestamp has nanoseconds, and the other JDBC types do not support toInstant.
        return date.getClass().getName().equals("java.sql.Timestamp")
                ? date.toInstant()
                : Instant.ofEpochMilli(date.getTime());
    }

    static LocalDate toDate(Instant instant) {
        if (!LocalTime.ofInstant(instant, ZoneOffset.UTC).equals(LocalTime.MIDNIGHT)) {
            throw new IllegalArgumentException("a date must be at midnight UTC, but was " + instant);
        }
        return LocalDate.ofInstant(instant, ZoneOffset.UTC);
    }

    static LocalTime toTimeOfDay(Instant instant) {
        if (!LocalDate.ofInstant(instant, ZoneOffset.UTC).equals(LocalDate.EPOCH)) {
            throw new IllegalArgumentException("a time of day must be on 1970-01-01 UTC, but was " + instant);
        }
        return LocalTime.ofInstant(instant, ZoneOffset.UTC);
    }
}
