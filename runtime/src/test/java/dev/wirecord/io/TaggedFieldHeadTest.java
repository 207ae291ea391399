package dev.wirecord.io;

import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.ReferenceBytes.unsignedVarint;
import static dev.wirecord.io.BufferVariants.assertPuts;
import static dev.wirecord.io.BufferVariants.inputs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A tagged field starts with its tag and size. Each length of a tag has a fast path, which must agree with a varint. */
class TaggedFieldHeadTest {

    // Each power of two, and the numbers next to it.
    private static final int[] TAGS = IntStream.range(0, 31)
            .flatMap(bit -> IntStream.of((1 << bit) - 1, 1 << bit, (1 << bit) + 1))
            .toArray();

    private static final int[] SIZES = {0, 1, 127, 128};

    @Test
    void writesATagAndAKnownSizeAsVarints() {
        for (int tag : TAGS) {
            assertPuts(concat(unsignedVarint(tag), unsignedVarint(127)), (out, at) -> out.putTag(at, tag, 127));
        }
    }

    @Test
    void writesATagAndAMeasuredSizeAsVarints() {
        for (int tag : TAGS) {
            for (int size : SIZES) {
                assertPuts(field(tag, size), (out, at) -> {
                    int start = out.beginTaggedField(at, tag);
                    return out.endTaggedField(start, out.putPayload(start, new byte[size], 0, size));
                });
            }
        }
    }

    @Test
    void readsATagAndASizeAsVarints() {
        for (int tag : TAGS) {
            for (int size : SIZES) {
                for (Input in : inputs(field(tag, size), ReadProfile.STRICT)) {
                    int end = in.index() + in.remaining();

                    assertEquals(tag, in.readTag(tag - 1));
                    assertEquals(end, in.readTaggedFieldEndIndex());
                }
            }
        }
    }

    @Test
    void peeksOnlyIfAFieldAndFourBytesRemain() {
        for (int size : SIZES) {
            byte[] field = field(1, size);
            int head = field.length < Integer.BYTES ? 0 : ByteBuffer.wrap(field).getInt();
            for (Input in : inputs(field, ReadProfile.STRICT)) {
                assertEquals(0, in.peekFieldHead(0));
                assertEquals(head, in.peekFieldHead(1));
            }
        }
        inputs(field(1, 2), ReadProfile.STRICT).forEach(in -> assertEquals(0x01020000, in.peekFieldHead(1)));
    }

    private static byte[] field(int tag, int size) {
        return concat(unsignedVarint(tag), unsignedVarint(size), new byte[size]);
    }
}
