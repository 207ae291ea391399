package dev.wirecord.json.internal;

import dev.wirecord.io.Input;

/** A type that is a string in JSON and text on the wire. Subclasses validate or normalize that text. */
abstract class CheckedStringForm extends ScalarForm {

    final StringForm string;

    CheckedStringForm(StringForm string) {
        super(string.type);
        this.string = string;
    }

    @Override
    void decode(Decoding bytes) {
        bytes.needsValidation = true;
        string.decode(bytes);
    }

    @Override
    final Object get(Input in) {
        return string.get(in);
    }

    @Override
    final void put(BodyBuffer out, Object value) {
        string.put(out, value);
    }
}
