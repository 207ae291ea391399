package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.json.internal.ConsoleLines;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The JSON of a key, a value or a header value. Every format has null, and raw bytes in an object with {@code _base64}. */
abstract class Format {

    /** Returns JSON without line breaks or control characters, whatever the bytes are. */
    abstract String printContent(byte[] bytes);

    abstract byte[] parseContent(JsonNode json);

    final String print(byte @Nullable [] bytes) {
        return bytes == null ? "null" : printContent(bytes);
    }

    /** Prints a value whose type header has a name, or null. A format without a schema ignores it. */
    String print(byte @Nullable [] bytes, @Nullable String typeName) {
        return print(bytes);
    }

    final byte @Nullable [] parse(JsonNode json) {
        return json.isNull() ? null : ConsoleLines.rawBytes(json).orElseGet(() -> parseContent(json));
    }

    static String member(String name, String json) {
        return "\"" + name + "\":" + json;
    }

    static String base64Member(byte[] bytes) {
        return member(ConsoleLines.BASE64, "\"" + Base64.getEncoder().encodeToString(bytes) + "\"");
    }
}
