package dev.wirecord.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * The order of set elements and map keys on the wire: numbers by value; strings, UUIDs and bytes by their unsigned bytes,
 * so that writers in other languages can produce the same encoding.
 */
final class WireOrder {

    private WireOrder() {}

    /** Sorts values of one type, and rejects duplicates: a sort compares every pair that ends up adjacent. */
    static <W extends Comparable<W>> void sortDistinct(List<W> values) {
        if (values.size() < 2) {
            return;
        }
        // The type is tested once, not in each comparison.
        W first = values.get(0);
        if (first instanceof String) {
            values.sort((left, right) -> distinct(orderStrings((String) left, (String) right)));
        } else if (first instanceof UUID || first instanceof ByteBuffer) {
            values.sort((left, right) -> distinct(order(left, right)));
        } else {
            values.sort((left, right) -> distinct(left.compareTo(right)));
        }
    }

    private static int distinct(int order) {
        if (order == 0) {
            throw new IllegalArgumentException("duplicate: two elements or keys have the same wire value");
        }
        return order;
    }

    /** Compares two strings, UUIDs or byte buffers. */
    static int order(Object left, Object right) {
        if (left instanceof String text) {
            return orderStrings(text, (String) right);
        }
        return left instanceof UUID uuid
                ? orderUuids(uuid, (UUID) right)
                : orderBytes((ByteBuffer) left, (ByteBuffer) right);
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
