package dev.wirecord.type;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.util.List;

/** The serialization proxy of {@link TaggedFields}. Its name and components are stored data. */
record SerializedTaggedFields(List<TaggedField> fields, int readVersion) implements Serializable {

    private Object readResolve() throws InvalidObjectException {
        try {
            return TaggedFields.of(List.copyOf(fields), readVersion);
        } catch (RuntimeException e) {
            throw new InvalidObjectException("invalid tagged fields: " + e);
        }
    }
}
