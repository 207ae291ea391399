package dev.wirecord.type;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.ReferenceBytes.unsignedVarint;
import static dev.wirecord.io.BufferVariants.assertPuts;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.io.Input;
import dev.wirecord.io.ReadLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unknown fields of a detached input are copied in runs of adjacent fields. */
class TaggedFieldsCollectorTest {

    private static final int FIELDS = 20;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 127, 128})
    void copiesOnlyTheUnknownFieldsOfADetachedInput(int size) {
        // The tags grow from one byte to two.
        assertKeepsUnknownFields(120, size);
        assertKeepsUnknownFields(0, size);
    }

    /** Every third field is known and empty, so it separates two runs by as few bytes as possible. */
    private static void assertKeepsUnknownFields(int firstTag, int size) {
        List<TaggedField> expected = new ArrayList<>();
        byte[] section = {};
        byte[] unknown = {};
        for (int tag = firstTag; tag < firstTag + FIELDS; tag++) {
            byte[] data = new byte[isKnown(tag) ? 0 : size];
            Arrays.fill(data, (byte) tag);
            byte[] field = concat(unsignedVarint(tag), unsignedVarint(data.length), data);
            section = concat(section, field);
            if (!isKnown(tag)) {
                expected.add(TaggedField.of(tag, data));
                unknown = concat(unknown, field);
            }
        }
        byte[] array = concat(hex("55"), section, hex("55"));

        TaggedFields fields = collect(Input.detached(array, 1, section.length, ReadLimits.DEFAULT));
        Arrays.fill(array, (byte) 0);

        assertPuts(concat(unsignedVarint(expected.size()), unknown), fields::put);
        assertEquals(expected, toList(fields));
    }

    private static boolean isKnown(int tag) {
        return tag % 3 == 0;
    }

    /** Reads fields as a generated codec does. */
    private static TaggedFields collect(Input in) {
        TaggedFieldsCollector collector = TaggedFieldsCollector.NONE;
        for (int tag = -1; in.remaining() > 0; ) {
            tag = in.readTag(tag);
            int end = in.readTaggedFieldEndIndex();
            if (!isKnown(tag)) {
                collector = collector.add(in, tag, end);
            }
        }
        return collector.toTaggedFields();
    }

    private static List<TaggedField> toList(TaggedFields fields) {
        List<TaggedField> list = new ArrayList<>();
        fields.forEach(list::add);
        return list;
    }
}
