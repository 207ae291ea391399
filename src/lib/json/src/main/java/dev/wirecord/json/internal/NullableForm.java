package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A string, bytes, array or struct that may be null. */
final class NullableForm extends Form {

    final Form inner;
    private final byte[] nullBytes;
    private final byte[] marker;

    /** Creates a form; {@code marker} precedes every value but null, and is empty unless that is a struct. */
    NullableForm(Form inner, byte[] nullBytes, byte[] marker) {
        this.inner = inner;
        this.nullBytes = nullBytes;
        this.marker = marker;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        boolean isNull = json.is(JsonToken.VALUE_NULL);
        for (byte b : isNull ? nullBytes : marker) {
            json.out.putInteger(1, b);
        }
        return isNull || inner.tryEncode(json);
    }

    @Override
    void decode(Decoding bytes) {
        if (isNull(bytes)) {
            bytes.out.append("null");
        } else {
            inner.decode(bytes);
        }
    }

    /** Reads a null, or else the marker before the value. */
    boolean isNull(Decoding bytes) {
        boolean isNull = bytes.skip(nullBytes);
        if (!isNull && !bytes.skip(marker)) {
            throw bytes.in.malformed("invalid struct marker");
        }
        return isNull;
    }

    @Override
    @Nullable Object read(Decoding bytes) {
        return isNull(bytes) ? null : inner.read(bytes);
    }

    @Override
    String expected() {
        return inner.expected() + ", or null";
    }
}
