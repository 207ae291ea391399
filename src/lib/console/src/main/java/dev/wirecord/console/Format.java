package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.json.internal.VisibleText;
import java.util.Base64;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a key, a value or a header value. Every format has null, and raw bytes in an object with {@code _base64}. A
 * message's field names start with a letter, so they cannot clash with it.
 */
abstract class Format {

    static final String BASE64 = "_base64";
    static final String ERROR = "_error";
    static final String DECODED = "_decoded";

    private static final Set<String> RAW_MEMBERS = Set.of(BASE64, ERROR, DECODED);

    /** Returns JSON without line breaks or control characters, whatever the bytes are. */
    abstract String printContent(byte[] bytes);

    abstract byte[] parseContent(JsonNode json);

    final String print(byte @Nullable [] bytes) {
        return bytes == null ? "null" : printContent(bytes);
    }

    final byte @Nullable [] parse(JsonNode json) {
        if (json.isNull()) {
            return null;
        }
        if (!json.has(BASE64)) {
            return parseContent(json);
        }
        requireMembers(json, RAW_MEMBERS, "an object with " + BASE64);
        if (!json.get(BASE64).isTextual()) {
            throw new IllegalArgumentException(BASE64 + " must be a string");
        }
        return Base64.getDecoder().decode(json.get(BASE64).textValue());
    }

    /** Rejects members that would be ignored silently. */
    static void requireMembers(JsonNode object, Set<String> allowed, String description) {
        object.fieldNames().forEachRemaining(name -> {
            if (!allowed.contains(name)) {
                throw new IllegalArgumentException("unexpected member " + quote(name) + " in " + description);
            }
        });
    }

    static String member(String name, String json) {
        return "\"" + name + "\":" + json;
    }

    static String base64Member(byte[] bytes) {
        return member(BASE64, "\"" + Base64.getEncoder().encodeToString(bytes) + "\"");
    }

    static String quote(String text) {
        return VisibleText.ofJson(TextNode.valueOf(text).toString());
    }
}
