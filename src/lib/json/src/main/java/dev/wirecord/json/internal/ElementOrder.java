package dev.wirecord.json.internal;

import dev.wirecord.codec.Conversions;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.Input;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.logical.ValueLimits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Sorts the encoded elements of a set or map as a codec does, so that equal values have equal bytes. */
final class ElementOrder {

    private record Element(Object key, int index, int from, int to) {}

    /** The scalar at the start of each element, or null to sort by all bytes of the element. */
    private final @Nullable ScalarForm key;

    /** The start of each element, which codecs must not read as equal twice; null if they merge such elements. */
    private final @Nullable Form distinct;

    /** The style that shows what codecs keep of an element. */
    private final JsonStyle style;

    private final String duplicate;

    private ElementOrder(@Nullable ScalarForm key, @Nullable Form distinct, JsonStyle style, String duplicate) {
        this.key = key;
        this.distinct = distinct;
        this.style = style;
        this.duplicate = duplicate;
    }

    /** Returns the order of a map. */
    static ElementOrder ofKeys(ScalarForm key) {
        return new ElementOrder(key, key, JsonStyle.WIRE, "key");
    }

    /** Returns the order of a set; {@code dropsTags} is whether codecs skip the unknown tagged fields of its elements. */
    static ElementOrder ofElements(Form element, boolean dropsTags) {
        return element instanceof ScalarForm scalar
                ? new ElementOrder(scalar, null, JsonStyle.WIRE, "element")
                : new ElementOrder(null, element, dropsTags ? JsonStyle.WIRE : JsonStyle.READABLE, "element");
    }

    /** Sorts the elements from {@code start} to the end of the buffer, and rejects duplicates. */
    void sort(Encoding json, int start, List<Integer> ends) {
        BodyBuffer out = json.out;
        byte[] bytes = out.cut(start);
        Input in = Input.of(bytes, ReadProfile.STRICT, ValueLimits.NO_COUNT_LIMITS);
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
        if (distinct != null && json.hasAmbiguousValues && !json.isDropping) {
            requireDistinctValues(distinct, bytes, elements);
        }
    }

    private void requireDistinctValues(Form form, byte[] bytes, List<Element> elements) {
        Decoding decoding = new Decoding(bytes, ValueLimits.NO_COUNT_LIMITS, style, new char[0]);
        decoding.isCanonical = true;
        decoding.dropsUnknownTags = style == JsonStyle.WIRE;
        Set<String> values = new HashSet<>();
        for (Element element : elements) {
            decoding.in.moveTo(element.from());
            form.decode(decoding);
            if (!values.add(decoding.out.cut(0))) {
                throw Mismatch.invalid("duplicate " + duplicate + ": the codec reads it as equal to another one, for"
                                + " example because they differ only in enum values or tags that the schema lacks")
                        .in("[" + element.index() + "]");
            }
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
