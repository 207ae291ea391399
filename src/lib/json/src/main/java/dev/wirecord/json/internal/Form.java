package dev.wirecord.json.internal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a type in one version of a message. It converts between JSON tokens and wire bytes directly, without
 * a tree of values, and reads the wire values for Connect. Forms are thread-safe; the state of a conversion is in {@link Encoding} and {@link Decoding}.
 */
abstract class Form {

    /**
     * Encodes the value that starts at the parser's current token, and leaves the parser on its last token.
     *
     * @return false if the token starts no such value; the caller then reports what is {@link #expected}
     * @throws Mismatch if the value is invalid for a more specific reason
     */
    abstract boolean tryEncode(Encoding json) throws IOException;

    /** Appends the JSON of the next value. Malformed bytes cause an arbitrary runtime exception. */
    abstract void decode(Decoding bytes);

    /** Reads the next value as {@link StructValues} holds it, and fails as {@link #decode} does. */
    abstract @Nullable Object read(Decoding bytes);

    /** Describes the accepted JSON, for errors. */
    abstract String expected();

    /** Encodes the value at the current token, or throws a {@link Mismatch}. */
    final void encode(Encoding json) throws IOException {
        if (!tryEncode(json)) {
            throw json.mismatch(expected());
        }
    }
}
