package dev.wirecord.explorer.values;

import dev.wirecord.explorer.input.InputException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bytes that end each value for a producer, in the syntax of {@code kcat -D}. */
public final class Delimiter {

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([nrt])|x(\\p{XDigit}{2}))?");

    // One character per byte, so that String can do the search.
    private final String bytes;

    private Delimiter(String bytes) {
        this.bytes = bytes;
    }

    /**
     * Parses text with the escapes {@code \n}, {@code \r}, {@code \t} and {@code \xNN}.
     *
     * @throws IllegalArgumentException if it is empty or has another escape
     */
    public static Delimiter parse(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("must not be empty");
        }
        return new Delimiter(ESCAPE.matcher(latin1(text.getBytes(StandardCharsets.UTF_8)))
                .replaceAll(escape -> {
                    if (escape.group().length() == 1) {
                        throw new IllegalArgumentException("supports only the escapes \\n, \\r, \\t and \\xNN");
                    }
                    char c = escape.group(1) != null
                            ? "\n\r\t".charAt("nrt".indexOf(escape.group(1)))
                            : (char) Integer.parseInt(escape.group(2), 16);
                    return Matcher.quoteReplacement(String.valueOf(c));
                }));
    }

    /** Returns whether a reader that splits at this delimiter would cut the value. */
    public boolean splits(byte[] value) {
        return (latin1(value) + bytes).indexOf(bytes) < value.length;
    }

    /**
     * Appends the delimiter to each value.
     *
     * @throws InputException if a value contains it
     */
    public byte[] join(List<byte[]> values) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (int i = 0; i < values.size(); i++) {
            if (splits(values.get(i))) {
                throw new InputException("value " + (i + 1) + " contains the delimiter, so a producer would split it;"
                        + " choose a longer --delimiter");
            }
            joined.writeBytes(values.get(i));
            joined.writeBytes(bytes.getBytes(StandardCharsets.ISO_8859_1));
        }
        return joined.toByteArray();
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
