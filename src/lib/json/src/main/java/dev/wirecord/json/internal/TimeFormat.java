package dev.wirecord.json.internal;

import dev.wirecord.codec.TimeConversions;
import dev.wirecord.logical.LogicalType.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;

/** Converts the wire values of one kind of time to and from ISO 8601 text, for JSON and Connect. */
public sealed interface TimeFormat {
    TimeSyntax syntax();

    /**
     * Formats wire values, and throws the codec's exception if they are invalid.
     *
     * @param parts the integer, or the {@linkplain Kind#parts fields of the struct}
     */
    String format(List<Object> parts);

    /** A time that is one integer on the wire. */
    record OfInteger(
            TimeSyntax syntax, ToLongFunction<String> parser, LongFunction<String> formatter, LongPredicate range)
            implements TimeFormat {
        OfInteger(TimeSyntax syntax, ToLongFunction<String> parser, LongFunction<String> formatter) {
            this(syntax, parser, formatter, value -> true);
        }

        @Override
        public String format(List<Object> parts) {
            return formatter.apply(longAt(parts, 0));
        }
    }

    /** A time that is a struct on the wire. {@code toParts} returns every integer as a {@code Long}. */
    record OfStruct<V>(
            TimeSyntax syntax,
            Function<String, V> parser,
            Function<V, String> formatter,
            Function<List<Object>, V> fromParts,
            Function<V, List<Object>> toParts)
            implements TimeFormat {
        @Override
        public String format(List<Object> parts) {
            return formatter.apply(fromParts.apply(parts));
        }
    }

    /** Returns the format of a kind of time. */
    static TimeFormat of(Kind kind) {
        // Unlike toString, the ISO formatters always write seconds, as RFC 3339 requires.
        return switch (kind) {
            case EPOCH_MILLIS ->
                new OfInteger(TimeSyntax.TIMESTAMP, TimeText::parseEpochMillis, TimeText::formatMillis);
            case DURATION_MILLIS ->
                new OfInteger(
                        TimeSyntax.DURATION,
                        TimeText::parseDurationMillis,
                        millis -> Duration.ofMillis(millis).toString());
            case EPOCH_DAYS ->
                new OfInteger(
                        TimeSyntax.DATE,
                        text -> TimeText.parseDate(text).toEpochDay(),
                        days -> LocalDate.ofEpochDay(days).toString());
            case TIME_NANOS ->
                new OfInteger(
                        TimeSyntax.TIME_OF_DAY,
                        text -> LocalTime.parse(text).toNanoOfDay(),
                        nanos -> DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos)),
                        ChronoField.NANO_OF_DAY.range()::isValidValue);
            case INSTANT ->
                new OfStruct<Instant>(
                        TimeSyntax.TIMESTAMP,
                        TimeText::parseInstant,
                        TimeText::formatInstant,
                        parts -> TimeConversions.toInstant(longAt(parts, 0), intAt(parts, 1)),
                        time -> List.of(time.getEpochSecond(), time.getLong(ChronoField.NANO_OF_SECOND)));
            case LOCAL_DATE_TIME ->
                new OfStruct<LocalDateTime>(
                        TimeSyntax.LOCAL_TIMESTAMP,
                        TimeText::parseLocalDateTime,
                        TimeText::formatLocalDateTime,
                        parts -> TimeConversions.toLocalDateTime(longAt(parts, 0), intAt(parts, 1)),
                        time -> List.of(time.toEpochSecond(ZoneOffset.UTC), time.getLong(ChronoField.NANO_OF_SECOND)));
            case OFFSET_DATE_TIME ->
                new OfStruct<OffsetDateTime>(
                        TimeSyntax.TIMESTAMP,
                        TimeText::parseOffsetDateTime,
                        TimeText::formatOffsetDateTime,
                        parts -> TimeConversions.toOffsetDateTime(longAt(parts, 0), intAt(parts, 1), intAt(parts, 2)),
                        time -> List.of(
                                time.toEpochSecond(), (long) time.getNano(), time.getLong(ChronoField.OFFSET_SECONDS)));
            case ZONED_DATE_TIME ->
                new OfStruct<ZonedDateTime>(
                        TimeSyntax.ZONED_TIMESTAMP,
                        TimeText::parseZoned,
                        DateTimeFormatter.ISO_ZONED_DATE_TIME::format,
                        parts -> TimeConversions.toZonedDateTime(
                                longAt(parts, 0), intAt(parts, 1), (String) parts.get(2)),
                        time -> List.of(time.toEpochSecond(), (long) time.getNano(), TimeConversions.zoneId(time)));
            case DURATION ->
                new OfStruct<Duration>(
                        TimeSyntax.DURATION,
                        Duration::parse,
                        Duration::toString,
                        parts -> TimeConversions.toDuration(longAt(parts, 0), intAt(parts, 1)),
                        duration -> List.of(duration.toSeconds(), (long) duration.toNanosPart()));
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

    private static long longAt(List<Object> parts, int index) {
        return ((Number) parts.get(index)).longValue();
    }

    private static int intAt(List<Object> parts, int index) {
        return ((Number) parts.get(index)).intValue();
    }
}
