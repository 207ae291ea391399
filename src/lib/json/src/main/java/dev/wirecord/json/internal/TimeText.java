package dev.wirecord.json.internal;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

/** Parses and formats ISO 8601 text, and explains why text that looks like a time does not fit a field. */
final class TimeText {

    private static final int NANOS_PER_MILLI = 1_000_000;

    private TimeText() {}

    /** Rewrites what databases and strftime write: a space before the time, and an offset without a colon. */
    static String normalize(String text) {
        int length = text.length();
        if (length < "0000-00-00T00:00".length()) {
            return text;
        }
        String iso = text.charAt(10) == ' ' ? text.substring(0, 10) + "T" + text.substring(11) : text;
        char sign = iso.charAt(length - 5);
        return (sign == '+' || sign == '-') && matches(iso.substring(length - 4), "0000")
                ? iso.substring(0, length - 2) + ":" + iso.substring(length - 2)
                : iso;
    }

    /** Parses a date and time with any offset. */
    static Instant parseInstant(String text) {
        try {
            if (matches(text, "0000-00-00T00:00:00.000Z") || matches(text, "0000-00-00T00:00:00Z")) {
                return parseUtc(text);
            }
        } catch (DateTimeException e) {
            // The JDK also accepts 24:00 and leap seconds.
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            // Only this parser accepts a time without seconds, and only the other the years at the ends of the range.
            return OffsetDateTime.parse(text).toInstant();
        }
    }

    // The JDK's general parser would take most of the time of a small value.
    private static Instant parseUtc(String text) {
        int millis = text.charAt(19) == '.' ? number(text, 20, 23) : 0;
        return parseDatePart(text)
                .atTime(number(text, 11, 13), number(text, 14, 16), number(text, 17, 19), millis * NANOS_PER_MILLI)
                .toInstant(ZoneOffset.UTC);
    }

    static long parseEpochMillis(String text) {
        Instant instant = parseInstant(text);
        requireWholeMillis(instant.get(ChronoField.NANO_OF_SECOND), text);
        return instant.toEpochMilli();
    }

    static long parseDurationMillis(String text) {
        Duration duration = Duration.parse(text);
        requireWholeMillis(duration.toNanosPart(), text);
        return duration.toMillis();
    }

    private static void requireWholeMillis(int nanos, String text) {
        if (nanos % NANOS_PER_MILLI != 0) {
            throw Mismatch.invalid(JsonWords.quote(text) + " would be truncated: the field holds whole milliseconds");
        }
    }

    static LocalDate parseDate(String text) {
        return matches(text, "0000-00-00") ? parseDatePart(text) : LocalDate.parse(text);
    }

    private static LocalDate parseDatePart(String text) {
        return LocalDate.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10));
    }

    /** Returns whether the text has the layout, in which 0 stands for any digit. */
    private static boolean matches(String text, String layout) {
        if (text.length() != layout.length()) {
            return false;
        }
        for (int i = 0; i < layout.length(); i++) {
            char c = text.charAt(i);
            if (layout.charAt(i) == '0' ? c < '0' || c > '9' : c != layout.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }

    /** Formats as {@link Instant#toString} does, but without the JDK's slower general formatter. */
    static String formatMillis(long epochMillis) {
        int millis = Math.floorMod(epochMillis, 1000);
        LocalDateTime time =
                LocalDateTime.ofEpochSecond(Math.floorDiv(epochMillis, 1000), millis * NANOS_PER_MILLI, ZoneOffset.UTC);
        return time + (epochMillis % 60_000 == 0 ? ":00Z" : "Z");
    }

    /** Parses a date and time with an offset and an optional zone, which must agree. */
    static ZonedDateTime parseZoned(String text) {
        TemporalAccessor parsed = DateTimeFormatter.ISO_ZONED_DATE_TIME.parse(text);
        ZonedDateTime time = ZonedDateTime.from(parsed);
        if (!time.getOffset().equals(ZoneOffset.from(parsed))) {
            throw Mismatch.invalid(JsonWords.quote(text) + " is ambiguous: the offset of " + time.getZone()
                    + " at that instant is " + time.getOffset());
        }
        return time;
    }

    /** Throws a {@link Mismatch} if text that did not parse lacks a part of the type, or has a part too many. */
    static void rejectAmbiguous(TimeSyntax syntax, String text) {
        boolean needsOffset = syntax == TimeSyntax.TIMESTAMP || syntax == TimeSyntax.ZONED_TIMESTAMP;
        String withoutZone = text.endsWith("]") ? text.substring(0, Math.max(0, text.indexOf('['))) : text;
        String reason;
        if (needsOffset && parses(DateTimeFormatter.ISO_LOCAL_DATE_TIME, withoutZone)) {
            reason = "is ambiguous: it has no UTC offset";
        } else if ((needsOffset || syntax == TimeSyntax.LOCAL_TIMESTAMP)
                && parses(DateTimeFormatter.ISO_LOCAL_DATE, text)) {
            reason = "is ambiguous: it has no time of day";
        } else if (syntax != TimeSyntax.DURATION && parses(DateTimeFormatter.ISO_ZONED_DATE_TIME, text)) {
            reason = "is ambiguous: the field cannot hold its " + (needsOffset ? "time zone" : "UTC offset");
        } else if (syntax == TimeSyntax.DURATION && text.matches("-?P\\d++[YM].*")) {
            reason = "is ambiguous: months and years have no fixed length";
        } else {
            return;
        }
        throw Mismatch.invalid(JsonWords.quote(text) + " " + reason + "; write " + syntax.description());
    }

    private static boolean parses(DateTimeFormatter format, String text) {
        try {
            return format.parse(text) != null;
        } catch (DateTimeException e) {
            return false;
        }
    }
}
