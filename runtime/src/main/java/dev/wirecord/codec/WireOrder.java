package dev.wirecord.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.UUID;

/**
 * The order of set elements and map keys on the wire: numbers by value; strings, UUIDs and bytes by their unsigned bytes,
 * so that writers in other languages can produce the same encoding.
 */
enum WireOrder implements Comparator<Object> {
    /** Rejects equal values. A sort compares every pair that ends up adjacent, so it finds all duplicates. */
    DISTINCT;

    @Override
    public int compare(Object left, Object right) {
        int order = order(left, right);
        if (order == 0) {
            throw new IllegalArgumentException("duplicate: two elements or keys have the same wire value");
        }
        return order;
    }

    @SuppressWarnings("unchecked") // the remaining wire types are boxed primitives and map entries
    static int order(Object left, Object right) {
        if (left instanceof String text) {
            return orderStrings(text, (String) right);
        }
        if (left instanceof UUID uuid) {
            return orderUuids(uuid, (UUID) right);
        }
        if (left instanceof ByteBuffer bytes) {
            return orderBytes(bytes, (ByteBuffer) right);
        }
        return ((Comparable<Object>) left).compareTo(right);
    }

    private static int orderStrings(String left, String right) {
        int common = Math.min(left.length(), right.length());
        for (int i = 0; i < common; i++) {
            char one = left.charAt(i);
            char other = right.charAt(i);
            if (one != other) {
                // Surrogates sort differently in UTF-8, and an unpaired one is written as a question mark.
                return Character.isSurrogate(one) || Character.isSurrogate(other)
                        ? Arrays.compareUnsigned(
                                left.getBytes(StandardCharsets.UTF_8), right.getBytes(StandardCharsets.UTF_8))
                        : one - other;
            }
        }
        return left.length() - right.length();
    }

    private static int orderUuids(UUID left, UUID right) {
        int order = Long.compareUnsigned(left.getMostSignificantBits(), right.getMostSignificantBits());
        return order != 0
                ? order
                : Long.compareUnsigned(left.getLeastSignificantBits(), right.getLeastSignificantBits());
    }

    private static int orderBytes(ByteBuffer left, ByteBuffer right) {
        int index = left.mismatch(right);
        return index < 0 || index == left.remaining() || index == right.remaining()
                ? left.remaining() - right.remaining()
                : Byte.compareUnsigned(left.get(left.position() + index), right.get(right.position() + index));
    }
}
