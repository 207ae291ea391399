package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** A string, bytes, array or struct that may be null. */
final class NullableForm extends Form {

    private final Form inner;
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
        json.out.put(isNull ? nullBytes : marker);
        return isNull || inner.tryEncode(json);
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.skip(nullBytes)) {
            bytes.out.append("null");
        } else if (bytes.skip(marker)) {
            inner.decode(bytes);
        } else {
            throw bytes.in.malformed("invalid struct marker");
        }
    }

    @Override
    String expected() {
        return inner.expected() + ", or null";
    }
}
