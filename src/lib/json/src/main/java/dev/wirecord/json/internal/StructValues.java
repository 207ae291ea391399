package dev.wirecord.json.internal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The wire values of a struct, by the index of their field: a Boolean, Long, Double, UUID, String, ByteBuffer, List or
 * {@code StructValues}. Long text is a String. Not thread-safe.
 */
public final class StructValues {

    /** Stands for a null on the wire, so that a new array means that all fields are missing. */
    private static final Object NULL = new Object();

    private final @Nullable Object[] values;
    private @Nullable SortedMap<Integer, ByteBuffer> unknownTags;

    public StructValues(int fields) {
        values = new Object[fields];
    }

    public void set(int index, @Nullable Object value) {
        values[index] = value == null ? NULL : value;
    }

    /** Returns the value of a field, or null if it is null or was not on the wire. */
    public @Nullable Object get(int index) {
        return getOrDefault(index, null);
    }

    /** Returns the value of a field, or the fallback if it was not on the wire. */
    @SuppressWarnings("ReferenceEquality") // The marker has no other identity.
    public @Nullable Object getOrDefault(int index, @Nullable Object fallback) {
        Object value = values[index];
        return value == null ? fallback : value == NULL ? null : value;
    }

    /** Returns all values, for a struct that has no nullable, tagged or versioned field. */
    public List<Object> parts() {
        return Arrays.asList(values);
    }

    void addUnknownTag(int tag, ByteBuffer data) {
        if (unknownTags == null) {
            unknownTags = new TreeMap<>();
        }
        unknownTags.put(tag, data);
    }

    /** Returns the bytes of the tagged fields that the schema lacks. */
    public SortedMap<Integer, ByteBuffer> unknownTags() {
        return unknownTags == null ? Collections.emptySortedMap() : unknownTags;
    }
}
