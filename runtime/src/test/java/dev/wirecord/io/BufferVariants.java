package dev.wirecord.io;

import static dev.wirecord.ReferenceBytes.concat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Varies what selects a fast path but must not change a value: the adjacent bytes, the offset, the remaining capacity and
 * the kind of buffer.
 */
public final class BufferVariants {

    /** Writes a value at an index, and returns the index after it. */
    public interface Put {
        int at(Output out, int at);
    }

    // A zero, an ASCII letter, a UTF-8 continuation byte and a UTF-8 lead byte.
    private static final byte[] ADJACENT_BYTES = {0, 'a', (byte) 0xa9, (byte) 0xc3};

    // Larger than most values, so that a check of the array's length instead of its remaining capacity is detected.
    private static final int WRITE_OFFSET = 1000;

    private BufferVariants() {}

    /** Returns inputs in which exactly these bytes remain. */
    public static List<Input> inputs(byte[] bytes, ReadProfile profile) {
        List<Input> inputs = new ArrayList<>();
        inputs.add(Input.of(bytes, profile, ReadLimits.DEFAULT));
        for (byte adjacent : ADJACENT_BYTES) {
            inputs.add(Input.of(padded(200, bytes, 32, adjacent), profile, ReadLimits.DEFAULT));
        }
        // A buffer without an accessible array is read in place only if it is large.
        ByteBuffer large = padded(600, bytes, 9, (byte) 'a').clear().asReadOnlyBuffer();
        inputs.add(Input.viewOf(large, profile, ReadLimits.DEFAULT).between(600, 600 + bytes.length));
        return inputs;
    }

    private static ByteBuffer padded(int before, byte[] bytes, int after, byte padding) {
        byte[] all = new byte[before + bytes.length + after];
        Arrays.fill(all, padding);
        return ByteBuffer.wrap(all, before, bytes.length).put(before, bytes);
    }

    /** Asserts that {@code put} appends these bytes to a used writer with too little, exactly enough or ample capacity. */
    public static void assertPuts(byte[] expected, Put put) {
        int size = expected.length;
        for (int capacity : new int[] {0, 1, 2, Math.max(size - 1, 0), size, size + 1, 3 * size + 30}) {
            // Whether the previous string was ASCII selects the path for the next one.
            for (String previous : List.of("ab", "é")) {
                ByteWriter out = new ByteWriter(WRITE_OFFSET + capacity);
                Arrays.fill(out.buffer, (byte) 0x55);
                out.end(out.putCompactString(WRITE_OFFSET - 3, previous));
                byte[] before = out.toByteArray();

                ByteWriterRoomTest.putWithRoom(out, put);

                assertArrayEquals(concat(before, expected), out.toByteArray(), () -> "remaining capacity " + capacity);
            }
        }
    }
}
