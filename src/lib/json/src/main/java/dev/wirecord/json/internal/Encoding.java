package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.schema.FieldSchema;
import java.io.IOException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** The state of one conversion from JSON to bytes. */
final class Encoding {

    final JsonParser parser;
    final BodyBuffer out;
    final MissingFields missing;

    /** Whether no codec will see the bytes, so that values must be validated and sorted as a codec does. */
    final boolean isStored;

    /** The fields that the version lacks, and whose values were lost. Compared by identity. */
    Set<FieldSchema> dropped = Set.of();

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

    void drop(FieldSchema field) {
        if (dropped.isEmpty()) {
            dropped = Collections.newSetFromMap(new IdentityHashMap<>());
        }
        dropped.add(field);
    }
}
