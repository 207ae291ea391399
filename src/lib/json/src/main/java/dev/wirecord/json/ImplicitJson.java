package dev.wirecord.json;

import dev.wirecord.json.internal.JsonValueReader;
import dev.wirecord.json.internal.JsonValueWriter;
import dev.wirecord.type.LongText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an {@code Object}, a {@code Map<String, Object>} or a {@code List<Object>} that has no adapter in an event by
 * name. It has the bytes and limits of {@link AsJson}, and also writes UUIDs, enum names and complete dates, times and durations as
 * strings, which decode as strings. Generated code uses this class; programs do not need it. Thread-safe.
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class ImplicitJson {

    private ImplicitJson() {}

    /** Encodes a value, and throws {@link IllegalArgumentException} if it contains any other class, such as a bean. */
    public static ByteBuffer toWire(Object value) {
        return LongText.toWire(JsonValueWriter.writeImplicit(Objects.requireNonNull(value, "value must not be null")));
    }

    /** Decodes a JSON array as a new, mutable list. */
    public static List<@Nullable Object> listFromWire(ByteBuffer bytes) {
        return JsonValueReader.readArray(LongText.fromWire(bytes));
    }
}
