package dev.wirecord.codec;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.NamedValues;
import dev.wirecord.logical.TypeIds;

/** Adds the likely cause to the error for a value by name: its writer has another declaration than this reader. */
final class EventMismatch {

    private EventMismatch() {}

    /**
     * Returns the error with its likely cause, or unchanged if the value is not that of an event by name.
     *
     * @param body a reader at the start of the value's body
     */
    static RuntimeException explain(RuntimeException error, MessageCodec<?> codec, int version, ByteReader body) {
        return TypeIds.mismatch(body, codec::schema, version)
                .map(RuntimeException.class::cast)
                .orElseGet(() -> error instanceof MalformedMessageException malformed
                        ? addCause(malformed, codec, body)
                        : error);
    }

    private static MalformedMessageException addCause(
            MalformedMessageException error, MessageCodec<?> codec, ByteReader body) {
        if (NamedValues.fields(body).isEmpty()) {
            return error;
        }
        String cause;
        if (!Events.isByName(codec.schema())) {
            cause =
                    "; the value seems to be stored by name, but this reader is declared by position, without byName = true";
        } else if (error.fieldPath().isPresent()) {
            // The tag section is intact, so the value is not truncated.
            cause = "; the writer may have another type for this field";
        } else {
            return error;
        }
        return error.at(error.reason() + cause, error.offset(), error.remaining());
    }
}
