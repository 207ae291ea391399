package dev.wirecord.logical;

import dev.wirecord.schema.MessageSchema;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Defines the record header that names a value's schema, for the serde and for the tools. Only a record's last one counts. */
public final class TypeHeaders {

    /** The key of the header. Its value is the {@linkplain Events#originalName original name} of the schema in UTF-8. */
    public static final String KEY = "wirecord.value.type";

    // Headers are untrusted input, and errors quote this one.
    private static final int MAX_QUOTED_CHARS = 200;

    private TypeHeaders() {}

    /** Returns whether a topic has the header. A Kafka Streams state store gets the headers of an unrelated input record. */
    public static boolean appliesTo(@Nullable String topic) {
        return topic == null || !topic.endsWith("-changelog");
    }

    /** Returns the header's value for a schema. */
    public static byte[] value(MessageSchema schema) {
        return Events.originalName(schema).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the name in a header's value, or null if the value is null or the topic does not have the header. */
    public static @Nullable String name(@Nullable String topic, byte @Nullable [] value) {
        return value == null || !appliesTo(topic) ? null : new String(value, StandardCharsets.UTF_8);
    }

    /** Returns the type id of a version-prefixed value, which outranks the header because a header can be a copy. */
    public static OptionalInt idOf(byte @Nullable [] value) {
        return value == null ? OptionalInt.empty() : TypeIds.find(value, Short.BYTES, value.length);
    }

    /** Returns whether a value's type id shows that the header with this name was copied from another event. */
    public static boolean isCopied(String name, OptionalInt id) {
        return id.isPresent() && id.getAsInt() != TypeIds.ofName(name);
    }

    /**
     * Describes how a record with a header contradicts a schema. Returns empty if they agree, or if the name is null.
     *
     * @param id the value's {@linkplain #idOf type id}
     */
    public static Optional<String> mismatch(MessageSchema schema, @Nullable String name, OptionalInt id) {
        if (name == null) {
            return Optional.empty();
        }
        String expected = Events.originalName(schema);
        if (isCopied(name, id)) {
            return isCopied(expected, id)
                    ? Optional.of("the type id names another event, not " + expected)
                    : Optional.empty();
        }
        return name.equals(expected) ? Optional.empty() : Optional.of(describe(name) + ", not " + expected);
    }

    /** Returns a clause that quotes a header's name, truncated and without control characters. */
    public static String describe(String name) {
        StringBuilder text = new StringBuilder("the header " + KEY + " names ");
        for (int i = 0; i < Math.min(name.length(), MAX_QUOTED_CHARS); i++) {
            text.append(Character.isISOControl(name.charAt(i)) ? '?' : name.charAt(i));
        }
        return text.toString();
    }
}
