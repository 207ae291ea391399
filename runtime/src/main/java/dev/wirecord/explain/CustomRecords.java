package dev.wirecord.explain;

import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.MessageSchema;
import org.jspecify.annotations.Nullable;

/**
 * The records of a topic whose keys or values the caller declared to be version-prefixed messages.
 *
 * @param keySchema the schema of the keys, or null
 * @param valueSchema the schema of the values, or null
 * @param fallback handles the keys or values that have no schema
 * @param typeMismatch how the type header of one record contradicts the schema of the values, or empty
 */
record CustomRecords(
        @Nullable MessageSchema keySchema,
        @Nullable MessageSchema valueSchema,
        RecordContents fallback,
        String typeMismatch)
        implements RecordContents {

    @Override
    public NestedMessage key(ByteReader key) {
        return keySchema == null ? fallback.key(key) : NestedMessage.versioned(keySchema, key);
    }

    @Override
    public NestedMessage value(ByteReader key, ByteReader value) {
        return valueSchema == null ? fallback.value(key, value) : NestedMessage.versioned(valueSchema, value);
    }
}
