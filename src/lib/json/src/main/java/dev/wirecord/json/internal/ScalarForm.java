package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;

/** The form of a value without parts. It can be a map key or a part of a decimal or time. */
abstract class ScalarForm extends Form {

    final ScalarType type;

    ScalarForm(ScalarType type) {
        this.type = type;
    }

    /** Encodes the content of a JSON string, and returns false if it is not a value. */
    abstract boolean encodeText(String text, Encoding json);

    /** Encodes the name of an object member, which is a string even for numbers and booleans. */
    boolean encodeKey(String name, Encoding json) {
        return encodeText(name, json);
    }

    /** Reads a wire value: a Boolean, Long, Double, UUID, String or ByteBuffer. */
    abstract Object get(Input in);

    /** Writes a wire value as {@link #get} returns it; an integer may be any Number. */
    abstract void put(BodyBuffer out, Object value);

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        return json.is(JsonToken.VALUE_STRING) && encodeText(json.parser.getText(), json);
    }

    @Override
    Object read(Decoding bytes) {
        return get(bytes.in);
    }
}
