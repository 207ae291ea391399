package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;

/** A bool. */
final class BooleanForm extends ScalarForm {

    BooleanForm() {
        super(ScalarType.BOOL);
    }

    @Override
    boolean tryEncode(Encoding json) {
        boolean isTrue = json.is(JsonToken.VALUE_TRUE);
        put(json.out, isTrue);
        return isTrue || json.is(JsonToken.VALUE_FALSE);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        put(json.out, text.equals("true"));
        return text.equals("true") || text.equals("false");
    }

    @Override
    void decode(Decoding bytes) {
        bytes.out.append(bytes.in.readBoolean() ? "true" : "false");
    }

    @Override
    Object get(Input in) {
        return in.readBoolean();
    }

    @Override
    void put(BodyBuffer out, Object value) {
        out.putInteger(1, (Boolean) value ? 1 : 0);
    }

    @Override
    String expected() {
        return JsonWords.of(type);
    }
}
