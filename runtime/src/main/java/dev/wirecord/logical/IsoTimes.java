package dev.wirecord.logical;

import dev.wirecord.logical.LogicalType.Kind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Formats the wire values of times in ISO 8601, as the {@code toString} methods of {@code java.time} do. The browser
 * script cannot use that package. The result is empty for a value that the Java type cannot hold.
 */
public final class IsoTimes {

    private static final int SECONDS_PER_DAY = 86_400;
    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int MAX_OFFSET_SECONDS = 18 * 3600;

    // The years -999,999,999 to 999,999,999. An Instant has one more year at each end.
    private static final long MIN_LOCAL_SECONDS = -31_557_014_135_596_800L;
    private static final long MAX_LOCAL_SECONDS = 31_556_889_832_780_799L;
    private static final long LEAP_YEAR_SECONDS = 366L * SECONDS_PER_DAY;

    // Counting years from March puts the leap day last. The calendar repeats every 400 years.
    private static final int DAYS_FROM_MARCH_0000_TO_1970 = 719_468;
    private static final int DAYS_PER_CYCLE = 146_097;

    private IsoTimes() {}

    /**
     * Formats a time of any kind.
     *
     * @param parts the integer, or the {@linkplain Kind#parts fields of the struct}
     */
    public static Optional<String> format(Kind kind, List<?> parts) {
        long first = ((Number) parts.get(0)).longValue();
        int nanos = kind.isTimeStruct() ? (Integer) parts.get(1) : 0;
        return switch (kind) {
            case EPOCH_MILLIS -> Optional.of(epochMillis(first));
            case DURATION_MILLIS -> Optional.of(duration(first));
            case EPOCH_DAYS -> Optional.of(date(first));
            case TIME_NANOS -> localTime(first);
            case DURATION -> duration(first, nanos);
            case INSTANT -> instant(first, nanos);
            case LOCAL_DATE_TIME -> localDateTime(first, nanos);
            case OFFSET_DATE_TIME -> offsetDateTime(first, nanos, (Integer) parts.get(2));
            case ZONED_DATE_TIME ->
                parts.get(2) instanceof String zone ? zonedDateTime(first, nanos, zone) : Optional.empty();
            default -> throw new IllegalArgumentException("kind must be a time, but was " + kind);
        };
    }

    /** Formats milliseconds since 1970 as an {@code Instant}. */
    public static String epochMillis(long millis) {
        return utc(Math.floorDiv(millis, 1000L), (int) Math.floorMod(millis, 1000L) * 1_000_000);
    }

    /** Formats an {@code Instant}. */
    public static Optional<String> instant(long seconds, int nanos) {
        return isNanos(nanos)
                        && seconds >= MIN_LOCAL_SECONDS - LEAP_YEAR_SECONDS
                        && seconds <= MAX_LOCAL_SECONDS + LEAP_YEAR_SECONDS
                ? Optional.of(utc(seconds, nanos))
                : Optional.empty();
    }

    /** Formats a {@code LocalDateTime}. */
    public static Optional<String> localDateTime(long seconds, int nanos) {
        return isNanos(nanos) && seconds >= MIN_LOCAL_SECONDS && seconds <= MAX_LOCAL_SECONDS
                ? Optional.of(dateTime(seconds, nanos, false))
                : Optional.empty();
    }

    /** Formats an {@code OffsetDateTime}. */
    public static Optional<String> offsetDateTime(long seconds, int nanos, int offsetSeconds) {
        // An overflow of the sum lands far outside the valid range.
        return offsetSeconds < -MAX_OFFSET_SECONDS || offsetSeconds > MAX_OFFSET_SECONDS
                ? Optional.empty()
                : localDateTime(seconds + offsetSeconds, nanos).map(local -> local + offset(offsetSeconds));
    }

    /** Formats a {@code ZonedDateTime}. An empty zone id means UTC. */
    public static Optional<String> zonedDateTime(long seconds, int nanos, String zone) {
        OptionalInt offset = zone.isEmpty() ? OptionalInt.of(0) : ZoneOffsets.at(zone, seconds);
        if (offset.isEmpty()) {
            return Optional.empty();
        }
        String region = zone.isEmpty() || zone.equals(offset(offset.getAsInt())) ? "" : "[" + zone + "]";
        return offsetDateTime(seconds, nanos, offset.getAsInt()).map(time -> time + region);
    }

    /** Formats nanoseconds since midnight as a {@code LocalTime}. */
    public static Optional<String> localTime(long nanos) {
        return nanos >= 0 && nanos / NANOS_PER_SECOND < SECONDS_PER_DAY
                ? Optional.of(time((int) (nanos / NANOS_PER_SECOND), (int) (nanos % NANOS_PER_SECOND), false))
                : Optional.empty();
    }

    /** Formats milliseconds as a {@code Duration}. */
    public static String duration(long millis) {
        return duration(Math.floorDiv(millis, 1000L), (int) Math.floorMod(millis, 1000L) * 1_000_000)
                .orElseThrow();
    }

    private static Optional<String> duration(long seconds, int nanos) {
        if (!isNanos(nanos)) {
            return Optional.empty();
        }
        // The wire value rounds the seconds down, but the text rounds them towards zero.
        boolean isNegativeFraction = seconds < 0 && nanos > 0;
        long whole = isNegativeFraction ? seconds + 1 : seconds;
        long hours = whole / 3600;
        long minutes = whole / 60 % 60;
        String text = "PT" + (hours == 0 ? "" : hours + "H") + (minutes == 0 ? "" : minutes + "M");
        if (whole % 60 == 0 && nanos == 0 && whole != 0) {
            return Optional.of(text);
        }
        String fraction = "." + padded(isNegativeFraction ? NANOS_PER_SECOND - nanos : nanos, 9);
        while (fraction.endsWith("0") || fraction.endsWith(".")) {
            fraction = fraction.substring(0, fraction.length() - 1);
        }
        return Optional.of(text + (seconds < 0 ? "-" : "") + Math.abs(whole % 60) + fraction + "S");
    }

    /** Formats days since 1970 as a {@code LocalDate}. */
    public static String date(long epochDay) {
        long days = epochDay + DAYS_FROM_MARCH_0000_TO_1970;
        int dayOfCycle = (int) Math.floorMod(days, (long) DAYS_PER_CYCLE);
        int yearOfCycle = (dayOfCycle - dayOfCycle / 1460 + dayOfCycle / 36_524 - dayOfCycle / 146_096) / 365;
        int dayOfYear = dayOfCycle - daysBefore(yearOfCycle);
        int monthFromMarch = (5 * dayOfYear + 2) / 153;
        int month = (monthFromMarch + 2) % 12 + 1;
        long year = Math.floorDiv(days, (long) DAYS_PER_CYCLE) * 400 + yearOfCycle + (month <= 2 ? 1 : 0);
        return (year < 0 ? "-" : year > 9999 ? "+" : "") + padded(Math.abs(year), 4) + "-" + padded(month, 2) + "-"
                + padded(dayOfYear - (153 * monthFromMarch + 2) / 5 + 1, 2);
    }

    /** Returns the days from 1970 to a valid date. */
    public static long epochDay(long year, int month, int day) {
        long marchYear = month <= 2 ? year - 1 : year;
        int dayOfYear = (153 * ((month + 9) % 12) + 2) / 5 + day - 1;
        return Math.floorDiv(marchYear, 400L) * DAYS_PER_CYCLE
                + daysBefore((int) Math.floorMod(marchYear, 400L))
                + dayOfYear
                - DAYS_FROM_MARCH_0000_TO_1970;
    }

    private static int daysBefore(int yearOfCycle) {
        return 365 * yearOfCycle + yearOfCycle / 4 - yearOfCycle / 100;
    }

    private static boolean isNanos(int nanos) {
        return nanos >= 0 && nanos < NANOS_PER_SECOND;
    }

    private static String utc(long seconds, int nanos) {
        return dateTime(seconds, nanos, true) + "Z";
    }

    private static String dateTime(long seconds, int nanos, boolean alwaysSeconds) {
        return date(Math.floorDiv(seconds, (long) SECONDS_PER_DAY)) + "T"
                + time((int) Math.floorMod(seconds, (long) SECONDS_PER_DAY), nanos, alwaysSeconds);
    }

    private static String time(int secondOfDay, int nanos, boolean alwaysSeconds) {
        String text = padded(secondOfDay / 3600, 2) + ":" + padded(secondOfDay / 60 % 60, 2);
        if (alwaysSeconds || secondOfDay % 60 != 0 || nanos != 0) {
            text += ":" + padded(secondOfDay % 60, 2);
        }
        int digits = nanos % 1_000_000 == 0 ? 3 : nanos % 1000 == 0 ? 6 : 9;
        return nanos == 0 ? text : text + "." + padded(nanos, 9).substring(0, digits);
    }

    private static String offset(int seconds) {
        return seconds == 0 ? "Z" : (seconds < 0 ? "-" : "+") + time(Math.abs(seconds), 0, false);
    }

    private static String padded(long number, int width) {
        String digits = Long.toString(number);
        return "0".repeat(Math.max(0, width - digits.length())) + digits;
    }
}
