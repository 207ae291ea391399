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
import org.jspecify.annotations.Nullable;

/** Parses and formats ISO 8601 text, and explains why text that looks like a time does not fit a field. */
final class TimeText {

    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final String LAYOUT = "0000-00-00T00:00:00.000000000";
    private static final int SECONDS_END = LAYOUT.indexOf('.');

    private TimeText() {}

    /** Rewrites what databases and strftime write: a space before the time, and an offset without a colon. */
    static String normalize(String text) {
        int length = text.length();
        if (length < "0000-00-00T00:00".length()) {
            return text;
        }
        String iso = text.charAt(10) == ' ' ? text.substring(0, 10) + "T" + text.substring(11) : text;
        char sign = iso.charAt(length - 5);
        return (sign == '+' || sign == '-') && matchesAt(iso, length - 4, "0000")
                ? iso.substring(0, length - 2) + ":" + iso.substring(length - 2)
                : iso;
    }

    /** Parses a date and time with any offset. */
    static Instant parseInstant(String text) {
        OffsetDateTime common = parseCommon(text);
        if (common != null) {
            return common.toInstant();
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            // Only this parser accepts a time without seconds, and only the other the years at the ends of the range.
            return OffsetDateTime.parse(text).toInstant();
        }
    }

    static OffsetDateTime parseOffsetDateTime(String text) {
        OffsetDateTime common = parseCommon(text);
        return common != null ? common : OffsetDateTime.parse(text);
    }

    static LocalDateTime parseLocalDateTime(String text) {
        LocalDateTime common = parseCommon(text, text.length());
        return common != null ? common : LocalDateTime.parse(text);
    }

    /**
     * Parses the layout of RFC 3339, and returns null for all other text. The JDK's general parser would take most of the
     * time of a small value.
     */
    private static @Nullable OffsetDateTime parseCommon(String text) {
        boolean isUtc = text.endsWith("Z");
        int end = text.length() - (isUtc ? "Z" : "+00:00").length();
        if (!isUtc && !matchesAt(text, end, "+00:00") && !matchesAt(text, end, "-00:00")) {
            return null;
        }
        LocalDateTime time = parseCommon(text, end);
        try {
            return time == null ? null : time.atOffset(isUtc ? ZoneOffset.UTC : parseOffset(text, end));
        } catch (DateTimeException e) {
            return null;
        }
    }

    private static ZoneOffset parseOffset(String text, int at) {
        int sign = text.charAt(at) == '-' ? -1 : 1;
        return ZoneOffset.ofHoursMinutes(sign * number(text, at + 1, at + 3), sign * number(text, at + 4, at + 6));
    }

    /** Parses a date and a time with seconds up to {@code end}, and returns null for all other text. */
    private static @Nullable LocalDateTime parseCommon(String text, int end) {
        if (end < SECONDS_END || end == SECONDS_END + 1 || end > LAYOUT.length() || !matchesAt(text, 0, LAYOUT, end)) {
            return null;
        }
        int nanos = number(text, SECONDS_END + 1, end);
        for (int i = end; i < LAYOUT.length(); i++) {
            nanos *= 10;
        }
        try {
            return parseDatePart(text).atTime(number(text, 11, 13), number(text, 14, 16), number(text, 17, 19), nanos);
        } catch (DateTimeException e) {
            // The JDK's parser for instants also accepts 24:00 and leap seconds.
            return null;
        }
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
        return text.length() == layout.length() && matchesAt(text, 0, layout);
    }

    private static boolean matchesAt(String text, int at, String layout) {
        return at >= 0 && matchesAt(text, at, layout, layout.length());
    }

    private static boolean matchesAt(String text, int at, String layout, int length) {
        for (int i = 0; i < length; i++) {
            char c = text.charAt(at + i);
            if (layout.charAt(i) == '0' ? c < '0' || c > '9' : c != layout.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static int number(String digits, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = 10 * number + (digits.charAt(i) - '0');
        }
        return number;
    }

    static String formatMillis(long epochMillis) {
        return formatInstant(Instant.ofEpochMilli(epochMillis));
    }

    /** Formats as {@link Instant#toString} does, but without the JDK's slower general formatter. */
    static String formatInstant(Instant time) {
        // The first and the last year of an instant are no local dates.
        if (Math.abs(time.getEpochSecond()) > Long.MAX_VALUE / 1000) {
            return time.toString();
        }
        return withSeconds(LocalDateTime.ofEpochSecond(time.getEpochSecond(), time.getNano(), ZoneOffset.UTC)) + "Z";
    }

    /** Formats as {@link DateTimeFormatter#ISO_OFFSET_DATE_TIME} does, but faster. */
    static String formatOffsetDateTime(OffsetDateTime time) {
        return formatLocalDateTime(time.toLocalDateTime()) + time.getOffset().getId();
    }

    /** Formats as {@link DateTimeFormatter#ISO_LOCAL_DATE_TIME} does, but faster. */
    static String formatLocalDateTime(LocalDateTime time) {
        String text = withSeconds(time);
        int end = text.length();
        boolean hasFraction = text.indexOf('.') >= 0;
        while (hasFraction && text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, end);
    }

    private static String withSeconds(LocalDateTime time) {
        int nanos = time.getNano();
        if (time.getYear() < 0 || time.getYear() > 9999) {
            return time.getSecond() == 0 && nanos == 0 ? time + ":00" : time.toString();
        }
        char[] text = LAYOUT.toCharArray();
        putNumber(text, 4, time.getYear());
        putNumber(text, 7, time.getMonthValue());
        putNumber(text, 10, time.getDayOfMonth());
        putNumber(text, 13, time.getHour());
        putNumber(text, 16, time.getMinute());
        putNumber(text, SECONDS_END, time.getSecond());
        putNumber(text, text.length, nanos);
        int omitted = nanos == 0 ? 10 : nanos % NANOS_PER_MILLI == 0 ? 6 : nanos % 1000 == 0 ? 3 : 0;
        return new String(text, 0, text.length - omitted);
    }

    /** Replaces the zeros before {@code end} with the digits of a number. */
    private static void putNumber(char[] text, int end, int number) {
        for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
            text[at] = (char) ('0' + rest % 10);
        }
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
