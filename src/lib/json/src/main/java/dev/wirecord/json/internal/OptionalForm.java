package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** A present optional of a fixed-size type: the plain value, or the struct that holds it on the wire. */
final class OptionalForm extends Form {

    private final StructForm struct;
    private final ScalarForm value;

    OptionalForm(StructForm struct, ScalarForm value) {
        this.struct = struct;
        this.value = value;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (json.is(JsonToken.START_OBJECT)) {
            return struct.tryEncode(json);
        }
        boolean isValue = value.tryEncode(json);
        struct.putEmptyTags(json.out);
        return isValue;
    }

    @Override
    void decode(Decoding bytes) {
        if (bytes.isReadable) {
            int offset = bytes.in.offset();
            int length = bytes.out.length;
            value.decode(bytes);
            if (struct.readEmptyTags(bytes.in)) {
                return;
            }
            bytes.in.moveTo(offset);
            bytes.out.length = length;
        }
        struct.decode(bytes);
    }

    @Override
    Object read(Decoding bytes) {
        return struct.read(bytes);
    }

    @Override
    String expected() {
        return value.expected();
    }
}
