package dev.wirecord.json.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Reads the members that the console formatter adds to a message's JSON. Field names start with a letter, so they cannot
 * clash. The methods throw {@link IllegalArgumentException} for an invalid member.
 */
public final class ConsoleLines {

    /** The member with the bytes of a value that has no other form. */
    public static final String BASE64 = "_base64";

    /** The member with the reason why a value is unreadable. */
    public static final String ERROR = "_error";

    /** The member with the fields of a well-formed but invalid value. */
    public static final String DECODED = "_decoded";

    private static final Set<String> RAW_MEMBERS = Set.of(BASE64, ERROR, DECODED);

    private ConsoleLines() {}

    /** Returns the bytes of an object with {@link #BASE64}; empty for any other JSON. */
    public static Optional<byte[]> rawBytes(JsonNode json) {
        if (!json.has(BASE64)) {
            return Optional.empty();
        }
        requireMembers(json, RAW_MEMBERS, "an object with " + BASE64);
        if (!json.get(BASE64).isTextual()) {
            throw new IllegalArgumentException(BASE64 + " must be a string");
        }
        return Optional.of(Base64.getDecoder().decode(json.get(BASE64).textValue()));
    }

    /** Returns the member {@link JsonNames#VERSION}. */
    public static OptionalInt version(JsonNode json) {
        JsonNode version = json.get(JsonNames.VERSION);
        if (version != null && !version.isInt()) {
            throw new IllegalArgumentException(JsonNames.VERSION + " must be an integer, but was " + version);
        }
        return version == null ? OptionalInt.empty() : OptionalInt.of(version.intValue());
    }

    /** Rejects members that would be ignored silently. */
    public static void requireMembers(JsonNode object, Set<String> allowed, String description) {
        object.fieldNames().forEachRemaining(name -> {
            if (!allowed.contains(name)) {
                throw new IllegalArgumentException("unexpected member " + quote(name) + " in " + description);
            }
        });
    }

    /** Returns a JSON string without control characters. */
    public static String quote(String text) {
        return VisibleText.ofJson(TextNode.valueOf(text).toString());
    }
}
