package dev.wirecord.type;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.io.TagEncoding;

/**
 * The version and the {@link TagEncoding} in which unknown tagged fields were read. They share one int, because Java
 * serialization and Kryo have stored the version in that field. It is 0 for fields that the program has created.
 */
final class Origin {

    private Origin() {}

    static int of(Input in) {
        return in.messageVersion() | (in.tagEncoding() << Short.SIZE);
    }

    static int version(int origin) {
        return (short) origin;
    }

    /** Rejects a write in another encoding, whose readers would fail on the fields or misread them. */
    static void requireEncodingOf(Output out, int origin) {
        int read = origin >>> Short.SIZE;
        if (read != out.tagEncoding() && read != TagEncoding.UNSTATED && out.tagEncoding() != TagEncoding.UNSTATED) {
            throw InvalidValueException.of("the unknown tagged fields were read from "
                    + (read == TagEncoding.BY_NAME
                            ? "an event by name, and this kind of message encodes them differently"
                            : "a message that encodes them differently than an event by name")
                    + ". Upgrade this program to a release of the record that has those fields. If their values may be"
                    + " lost, copy the record with TaggedFields.EMPTY instead");
        }
    }
}
