package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;

/** The state of one conversion from JSON to bytes. */
final class Encoding {

    final JsonParser parser;
    final BodyBuffer out;
    final MissingFields missing;

    /** Whether no codec will see the bytes, so that values must be validated and sorted as a codec does. */
    final boolean isStored;

    /** Whether retired fields get no value, as in a codec. */
    boolean discardsRetired;

    /** Whether the value of an {@code ignorable} field was lost, because the version lacks the field. */
    boolean hasDroppedValues;

    /** Counts the values that left no bytes, but keep the structs around them from being the default. */
    int hiddenValues;

    /** The member {@link JsonNames#VERSION}, or 0. */
    int readVersion;

    /** Whether a tagged field that the schema lacks was written. */
    boolean hasUnknownTags;

    /** Whether a value was written that a codec may read as equal to one with other bytes. */
    boolean hasAmbiguousValues;

    /** Whether the current value belongs to a field that the version lacks. */
    boolean isDropping;

    Encoding(JsonParser parser, BodyBuffer out, MissingFields missing, boolean isStored) {
        this.parser = parser;
        this.out = out;
        this.missing = missing;
        this.isStored = isStored;
    }

    boolean is(JsonToken token) {
        return parser.hasToken(token);
    }

    /** Creates the error for the value at the current token. */
    Mismatch mismatch(String expected) throws IOException {
        return Mismatch.of(JsonWords.of(parser), expected);
    }
}
