package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list, a set, or the entries of a map, as a JSON array. */
final class ArrayForm extends Form {

    private final Form element;
    private final String elementName;
    private final boolean isCompact;
    private final int minElementSize;
    private final @Nullable ElementOrder order;

    /** Creates a form; {@code order} is null for a list. */
    ArrayForm(Form element, String elementName, boolean isCompact, int minElementSize, @Nullable ElementOrder order) {
        this.element = element;
        this.elementName = elementName;
        this.isCompact = isCompact;
        this.minElementSize = minElementSize;
        this.order = order;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!json.is(JsonToken.START_ARRAY)) {
            return false;
        }
        int prefix = begin(json);
        List<Integer> ends = endsToSort(json);
        int count = 0;
        for (; json.parser.nextToken() != JsonToken.END_ARRAY; count++) {
            try {
                element.encode(json);
            } catch (Mismatch e) {
                throw e.in("[" + count + "]");
            }
            if (ends != null) {
                ends.add(json.out.size());
            }
        }
        end(json, prefix, count, ends);
        return true;
    }

    /** Reserves the length prefix, and returns its index. */
    int begin(Encoding json) {
        return json.out.beginLength(isCompact, Integer.BYTES);
    }

    /** Returns a list for the end index of each element, or null if the elements stay in their order. */
    @Nullable List<Integer> endsToSort(Encoding json) {
        return order != null && json.isStored ? new ArrayList<>() : null;
    }

    /** Sorts the elements if needed, and fills in the length prefix. */
    void end(Encoding json, int prefix, int count, @Nullable List<Integer> ends) {
        if (order != null && ends != null && count > 1) {
            order.sort(json, prefix + (isCompact ? 1 : Integer.BYTES), ends);
        }
        if (minElementSize == 0 && json.isStored && count > Output.MAX_EMPTY_ELEMENTS) {
            throw Mismatch.of(count + " empty elements", "at most " + Output.MAX_EMPTY_ELEMENTS);
        }
        json.out.endLength(prefix, isCompact, Integer.BYTES, count);
    }

    int readLength(Input in) {
        return isCompact ? in.readCompactArrayLength(minElementSize) : in.readArrayLength(minElementSize);
    }

    @Override
    void decode(Decoding bytes) {
        int count = readLength(bytes.in);
        bytes.needsValidation |= count > 1 && (order != null || minElementSize == 0);
        JsonBuffer out = bytes.out.append('[');
        for (int i = 0; i < count; i++) {
            if (i > 0) {
                out.append(',');
            }
            element.decode(bytes);
        }
        out.append(']');
    }

    @Override
    Object read(Decoding bytes) {
        int count = readLength(bytes.in);
        List<@Nullable Object> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.read(bytes));
        }
        return elements;
    }

    @Override
    String expected() {
        return "an array of " + elementName;
    }
}
