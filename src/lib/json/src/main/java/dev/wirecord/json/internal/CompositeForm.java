package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.Input;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that is a struct of scalars on the wire: one JSON token, or the struct. Readable output falls back to the
 * struct where the token would not give the same bytes again.
 *
 * @param <V> the Java type of the value
 */
abstract class CompositeForm<V> extends Form {

    final StructForm struct;
    private final List<ScalarForm> parts;

    CompositeForm(StructForm struct, List<ScalarForm> parts) {
        this.struct = struct;
        this.parts = parts;
    }

    /** Parses the current token, and returns null if it is not such a value. */
    abstract @Nullable V parse(JsonParser parser) throws IOException;

    abstract void append(V value, Decoding bytes);

    /** Converts wire values as a codec does, and throws its exception if they are invalid. */
    abstract V fromParts(List<Object> parts);

    /** Converts to wire values of the types that {@link ScalarForm#get} returns, or throws as {@link #fromParts} does. */
    abstract List<Object> toParts(V value);

    @Override
    final boolean tryEncode(Encoding json) throws IOException {
        try {
            V value = json.is(JsonToken.START_OBJECT) ? null : parse(json.parser);
            if (value != null) {
                putValue(value, json.out);
                struct.putEmptyTags(json.out);
                return true;
            }
            int start = json.out.size();
            boolean isStruct = struct.tryEncode(json);
            if (isStruct && json.isStored) {
                normalize(start, json.out);
            }
            return isStruct;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw Mismatch.invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Writes the parts of a value, and throws as {@link #toParts} does. */
    void putValue(V value, BodyBuffer out) {
        put(toParts(value), out);
    }

    private void normalize(int start, BodyBuffer out) {
        Input in = out.from(start);
        List<Object> normalized = toParts(fromParts(read(in)));
        byte[] tags = out.cut(start + in.offset());
        out.cut(start);
        put(normalized, out);
        out.put(tags);
    }

    private void put(List<Object> values, BodyBuffer out) {
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).put(out, values.get(i));
        }
    }

    private List<Object> read(Input in) {
        List<Object> values = new ArrayList<>(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            values.add(parts.get(i).get(in));
        }
        return values;
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.isReadable) {
            int offset = bytes.in.offset();
            List<Object> values = read(bytes.in);
            V value = struct.readEmptyTags(bytes.in) ? exactValue(values) : null;
            if (value != null) {
                append(value, bytes);
                return;
            }
            bytes.in.moveTo(offset);
        }
        bytes.needsValidation = true;
        struct.decode(bytes);
    }

    private @Nullable V exactValue(List<Object> values) {
        try {
            V value = fromParts(values);
            return values.equals(toParts(value)) ? value : null;
        } catch (IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    @Override
    final Object read(Decoding bytes) {
        return struct.read(bytes);
    }
}
