package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.record.Records;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats the failures of one run. */
record FailureReport(String message, long seed, int iterations) {

    private static final int MAX_VALUE_LENGTH = 120;
    private static final int MAX_TEXT_LENGTH = 400;

    AssertionError mismatch(int version, String problem, Difference difference) {
        String expected = text(difference.expected());
        String actual = text(difference.actual());
        // Long values are cut around their first difference, or both would look the same.
        int mismatch = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        int from = Math.max(expected.length(), actual.length()) > MAX_VALUE_LENGTH
                ? Math.max(0, mismatch - MAX_VALUE_LENGTH / 2)
                : 0;
        String path = difference.path().isEmpty() ? "(whole message)" : difference.path();
        String details = "\n  field:    " + excerpt(path, 0, MAX_TEXT_LENGTH)
                + "\n  expected: " + excerpt(expected, from, MAX_VALUE_LENGTH)
                + "\n  actual:   " + excerpt(actual, from, MAX_VALUE_LENGTH);
        return error(version, problem + details, null);
    }

    AssertionError error(int version, String problem, @Nullable Throwable cause) {
        String reason = cause == null ? "" : "\n  cause:    " + excerpt(cause.toString(), 0, MAX_TEXT_LENGTH);
        String rerun = "\n  rerun with .seed(" + seed + "L).iterations(" + iterations + ")";
        return new AssertionError(message + " v" + version + ", seed " + seed + ": " + problem + reason + rerun, cause);
    }

    private static String text(@Nullable Object value) {
        if (value instanceof ByteBuffer buffer) {
            return IntStream.range(buffer.position(), buffer.limit())
                    .mapToObj(i -> HexFormat.of().toHexDigits(buffer.get(i)))
                    .collect(Collectors.joining(" ", "bytes [", "]"));
        }
        if (value instanceof byte[] bytes) {
            return text(ByteBuffer.wrap(bytes));
        }
        if (value instanceof Records records) {
            return text(records.buffer());
        }
        if (value instanceof FieldValues struct) {
            return struct.fields().toString();
        }
        if (value instanceof Collection<?> elements) {
            return text(elements.toArray());
        }
        if (value != null && value.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> text(Array.get(value, i)))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
    }

    /** Escapes everything but printable ASCII, so that invisible differences show in any console and XML report. */
    private static String excerpt(String text, int from, int maxLength) {
        int end = Math.min(text.length(), from + maxLength);
        StringBuilder excerpt = new StringBuilder(from > 0 ? "..." : "");
        for (int i = from; i < end; i++) {
            char c = text.charAt(i);
            excerpt.append(
                    c >= ' ' && c <= '~'
                            ? String.valueOf(c)
                            : "\\u" + HexFormat.of().toHexDigits(c));
        }
        return excerpt.append(end < text.length() ? "..." : "").toString();
    }
}
