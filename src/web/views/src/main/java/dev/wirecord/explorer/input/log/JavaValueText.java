package dev.wirecord.explorer.input.log;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.IsoTimes;
import dev.wirecord.logical.LogicalType.Kind;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;

/**
 * Parses the decimals and times that the command prints back to wire values. The browser script cannot use {@code
 * java.time} or {@code BigDecimal}.
 */
public final class JavaValueText {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int MAX_DECIMAL_LENGTH = 10_000;

    private final String text;
    private int at;
    private int nanos;
    private int offset;

    private JavaValueText(String text) {
        this.text = text;
    }

    /** Returns whether values of this kind are printed as a single word that {@link #parse} reads. */
    public static boolean supports(Kind kind) {
        return switch (kind.category()) {
            case DECIMAL, TIME -> true;
            case PLAIN, ENUM, ERROR_CODE, FLOAT32, TEXT, OPTIONAL, MAP, UNION, UNION_CASE -> false;
        };
    }

    /**
     * Returns the wire value: a {@code Long} or the {@code FieldValues} of a struct.
     *
     * @throws IllegalArgumentException if the word is malformed
     */
    public static Object parse(Kind kind, String word) {
        if (kind == Kind.DECIMAL) {
            return decimal(word);
        }
        JavaValueText parser = new JavaValueText(word);
        Object value = parser.time(kind);
        if (parser.at < word.length()) {
            throw new IllegalArgumentException("unexpected text after the value");
        }
        return value;
    }

    private static FieldValues decimal(String word) {
        if (word.length() > MAX_DECIMAL_LENGTH) {
            throw new IllegalArgumentException("decimal is too long");
        }
        int exponent = word.indexOf('E');
        String digits = exponent < 0 ? word : word.substring(0, exponent);
        int point = digits.indexOf('.');
        int scale = (point < 0 ? 0 : digits.length() - point - 1)
                - (exponent < 0 ? 0 : Integer.parseInt(word.substring(exponent + 1)));
        BigInteger unscaled = new BigInteger(digits.replace(".", ""));
        byte[] bytes = unscaled.signum() == 0 ? new byte[0] : unscaled.toByteArray();
        return struct(Map.of("Scale", scale, "Unscaled", ByteBuffer.wrap(bytes)));
    }

    private Object time(Kind kind) {
        // Parsing the seconds also sets nanos and offset.
        return switch (kind) {
            case EPOCH_MILLIS -> epochSecond() * 1000 + nanos / 1_000_000;
            case DURATION_MILLIS -> durationSeconds() * 1000 + nanos / 1_000_000;
            case DURATION -> duration();
            case EPOCH_DAYS -> epochDay();
            case TIME_NANOS -> secondOfDay() * NANOS_PER_SECOND + nanos;
            case INSTANT -> struct(Map.of("Seconds", epochSecond(), "Nanos", nanos));
            case LOCAL_DATE_TIME -> struct(Map.of("Seconds", localSecond(), "Nanos", nanos));
            case OFFSET_DATE_TIME -> struct(Map.of("Seconds", epochSecond(), "Nanos", nanos, "OffsetSeconds", offset));
            case ZONED_DATE_TIME -> struct(Map.of("Seconds", epochSecond(), "Nanos", nanos, "Zone", zone()));
            default -> throw new IllegalArgumentException("kind must be a time, but was " + kind);
        };
    }

    private long localSecond() {
        long day = epochDay();
        require("T");
        return day * 86_400 + secondOfDay();
    }

    private long epochSecond() {
        long local = localSecond();
        offset = takes("Z") ? 0 : sign() * (int) secondOfDay();
        return local - offset;
    }

    private String zone() {
        if (!takes("[") || !text.endsWith("]")) {
            return offset == 0 ? "" : text.substring(text.lastIndexOf(offset < 0 ? '-' : '+'));
        }
        String region = text.substring(at, text.length() - 1);
        at = text.length();
        return region;
    }

    private long epochDay() {
        long year = sign() * number();
        require("-");
        int month = (int) number();
        require("-");
        return IsoTimes.epochDay(year, month, (int) number());
    }

    private long secondOfDay() {
        long hours = number();
        require(":");
        long minutes = hours * 60 + number();
        return minutes * 60 + (takes(":") ? numberWithFraction() : 0);
    }

    private FieldValues duration() {
        long seconds = durationSeconds();
        return nanos < 0
                ? struct(Map.of("Seconds", seconds - 1, "Nanos", (int) (nanos + NANOS_PER_SECOND)))
                : struct(Map.of("Seconds", seconds, "Nanos", nanos));
    }

    /** Parses the whole seconds of a duration, and sets {@code nanos} to its signed fraction. */
    private long durationSeconds() {
        require("PT");
        long seconds = 0;
        while (at < text.length()) {
            int sign = sign();
            long count = numberWithFraction();
            long unit = takes("H") ? 3600 : takes("M") ? 60 : 1;
            if (unit == 1) {
                require("S");
            }
            seconds += sign * count * unit;
            nanos *= sign;
        }
        return seconds;
    }

    private long numberWithFraction() {
        long whole = number();
        if (takes(".")) {
            nanos = Integer.parseInt((digits() + "000000000").substring(0, 9));
        }
        return whole;
    }

    private int sign() {
        return !takes("+") && takes("-") ? -1 : 1;
    }

    private long number() {
        return Long.parseLong(digits());
    }

    private String digits() {
        int start = at;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        if (at == start) {
            throw new IllegalArgumentException("expected a digit");
        }
        return text.substring(start, at);
    }

    private boolean takes(String expected) {
        boolean isThere = text.startsWith(expected, at);
        at += isThere ? expected.length() : 0;
        return isThere;
    }

    private void require(String expected) {
        if (!takes(expected)) {
            throw new IllegalArgumentException("expected " + expected);
        }
    }

    static FieldValues struct(Map<String, Object> fields) {
        return new FieldValues(fields, Collections.emptySortedMap());
    }
}
