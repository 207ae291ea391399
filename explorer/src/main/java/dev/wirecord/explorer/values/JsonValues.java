package dev.wirecord.explorer.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.json.SchemaJson;
import dev.wirecord.json.WirecordJsonException;
import dev.wirecord.json.internal.ConsoleLines;
import dev.wirecord.json.internal.JsonNames;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.JsonTexts;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiFunction;

/** Encodes a sequence of JSON objects, which may be JSON lines or span several lines each. */
public final class JsonValues {

    private JsonValues() {}

    /**
     * Returns the bytes of each object. It may be a line of the console formatter.
     *
     * @param encoder a call of {@link SchemaJson}; it gets the object and its member {@code _version}
     * @throws InputException if a value is invalid; with several values, it names the line
     */
    public static List<byte[]> encode(String text, BiFunction<String, OptionalInt, byte[]> encoder) {
        List<byte[]> values = new ArrayList<>();
        int start = skipWhitespace(text, 0);
        do {
            int end = endOfObject(text, start);
            int next = skipWhitespace(text, end);
            String json = text.substring(start, end);
            if (json.matches("(?s)null(\\s.*)?")) {
                throw new InputException("line " + line(text, start) + ": null is a tombstone, which has no bytes;"
                        + " produce it with its key: echo 'KEY:' | kcat -P -Z -K: ...");
            }
            try {
                JsonNode members = consoleMembers(json);
                values.add(ConsoleLines.rawBytes(members)
                        .orElseGet(() -> encoder.apply(json, ConsoleLines.version(members))));
            } catch (WirecordJsonException | IllegalArgumentException e) {
                throw invalid(text, start, e, values.isEmpty() && next == text.length());
            }
            start = next;
        } while (start < text.length());
        return values;
    }

    /** Parses an object only if it may have a member that the console formatter adds. */
    private static JsonNode consoleMembers(String json) {
        try {
            return json.contains(JsonNames.VERSION) || json.contains(ConsoleLines.BASE64)
                    ? JsonTexts.parseAnyNumbers(json)
                    : MissingNode.getInstance();
        } catch (JsonTextException reportedByTheEncoder) {
            return MissingNode.getInstance();
        }
    }

    private static InputException invalid(String text, int start, RuntimeException error, boolean isOnly) {
        long line = line(text, start);
        String place = isOnly && line == 1 ? "" : "in the value that starts on line " + line + ": ";
        return new InputException(place + error.getMessage());
    }

    private static long line(String text, int index) {
        return 1 + text.chars().limit(index).filter(c -> c == '\n').count();
    }

    private static int skipWhitespace(String text, int from) {
        int at = from;
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Only matches braces, so that the encoder reports every syntax error. */
    private static int endOfObject(String text, int start) {
        if (!text.startsWith("{", start)) {
            return text.length();
        }
        int depth = 0;
        boolean isInString = false;
        int at = start;
        do {
            char c = text.charAt(at);
            at += isInString && c == '\\' ? 2 : 1;
            if (c == '"') {
                isInString = !isInString;
            } else if (!isInString) {
                depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            }
        } while (depth > 0 && at < text.length());
        return Math.min(at, text.length());
    }
}
