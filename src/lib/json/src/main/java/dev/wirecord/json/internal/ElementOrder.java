package dev.wirecord.json.internal;

import dev.wirecord.codec.Conversions;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.Input;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sorts the encoded elements of a set or map as a codec does, so that equal values have equal bytes. */
final class ElementOrder {

    private record Element(Object key, int index, int from, int to) {}

    private final @Nullable ScalarForm key;
    private final String duplicate;

    /**
     * Creates an order.
     *
     * @param key the scalar at the start of each element, or null to sort by all bytes of the element
     * @param duplicate what the error calls an element or key
     */
    ElementOrder(@Nullable ScalarForm key, String duplicate) {
        this.key = key;
        this.duplicate = duplicate;
    }

    /** Sorts the elements from {@code start} to the end of the buffer, and rejects duplicates. */
    void sort(BodyBuffer out, int start, List<Integer> ends) {
        byte[] bytes = out.cut(start);
        Input in = Input.of(bytes, ReadProfile.STRICT, BodyDecoder.NO_COUNT_LIMITS);
        List<Element> elements = new ArrayList<>(ends.size());
        int from = 0;
        for (int end : ends) {
            in.moveTo(from);
            int to = end - start;
            Object value = key == null ? ByteBuffer.wrap(bytes, from, to - from) : readKey(key, in);
            elements.add(new Element(value, elements.size(), from, to));
            from = to;
        }
        elements.sort((left, right) -> compare(left.key(), right.key()));
        for (int i = 0; i < elements.size(); i++) {
            Element element = elements.get(i);
            if (i > 0 && compare(elements.get(i - 1).key(), element.key()) == 0) {
                throw Mismatch.invalid("duplicate " + duplicate).in("[" + element.index() + "]");
            }
            out.put(bytes, element.from(), element.to());
        }
    }

    private static Object readKey(ScalarForm key, Input in) {
        try {
            return key.get(in);
        } catch (MalformedMessageException e) {
            // Strings in a field that the version lacks have not been checked.
            throw Mismatch.invalid(e.reason());
        }
    }

    private static int compare(Object left, Object right) {
        if (left instanceof Long number) {
            return number.compareTo((Long) right);
        }
        if (left instanceof Double number) {
            return number.compareTo((Double) right);
        }
        if (left instanceof Boolean flag) {
            return flag.compareTo((Boolean) right);
        }
        if (left instanceof String text) {
            return Conversions.compare(text, (String) right);
        }
        return left instanceof UUID uuid
                ? Conversions.compare(uuid, (UUID) right)
                : Conversions.compare((ByteBuffer) left, (ByteBuffer) right);
    }
}
