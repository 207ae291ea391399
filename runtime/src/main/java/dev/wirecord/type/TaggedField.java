package dev.wirecord.type;

import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * A tagged field whose meaning is unknown, with its tag and its original bytes.
 *
 * @param tag the tag, which is unsigned: one of 2^31 or more is negative. Only {@link dev.wirecord.io.ReadProfile#KAFKA}
 *     reads such a tag
 * @param data the bytes, read-only; equal data has equal bytes
 */
public record TaggedField(int tag, ByteBuffer data) implements Serializable {

    /** The bytes are not copied, and must not be changed while they are in use. */
    public TaggedField {
        // A slice: its position, from which equality and writing start, does not move with that of the original.
        data = Objects.requireNonNull(data, "data").slice().asReadOnlyBuffer();
    }

    /**
     * Returns a field with a copy of {@code data}.
     *
     * @throws IllegalArgumentException when the tag is negative
     */
    public static TaggedField of(int tag, byte... data) {
        if (tag < 0) {
            throw new IllegalArgumentException("tag must not be negative, but was " + tag);
        }
        return new TaggedField(tag, ByteBuffer.wrap(data.clone()));
    }

    /** The bytes, as a view with its own position. */
    @Override
    public ByteBuffer data() {
        return data.duplicate();
    }

    private Object writeReplace() {
        byte[] bytes = new byte[data.remaining()];
        data.get(0, bytes);
        return new Serialized(tag, bytes);
    }

    /** The serialization proxy, because a buffer is not serializable. Its name and components are stored data. */
    private record Serialized(int tag, byte[] data) implements Serializable {

        Serialized {
            data = data.clone();
        }

        private Object readResolve() {
            return new TaggedField(tag, ByteBuffer.wrap(data));
        }
    }
}
