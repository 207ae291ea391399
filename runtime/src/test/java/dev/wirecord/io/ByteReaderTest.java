package dev.wirecord.io;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.Hex.hexBuffer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ByteReaderTest {

    private static final byte[] NEIGHBOURS = hex("7f7f7f7f7f");

    /** A buffer with other bytes before and behind those that it is about. */
    private static ByteBuffer among(ByteBuffer memory, byte[] bytes) {
        memory.put(NEIGHBOURS).put(bytes).put(NEIGHBOURS);
        return memory.position(NEIGHBOURS.length).limit(NEIGHBOURS.length + bytes.length);
    }

    private static int room(byte[] bytes) {
        return bytes.length + 2 * NEIGHBOURS.length;
    }

    @Nested
    class OverAnArray extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            return ByteReader.of(bytes, profile, limits);
        }
    }

    @Nested
    class OverAHeapBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            return ByteReader.of(among(ByteBuffer.allocate(room(bytes)), bytes), profile, limits);
        }
    }

    @Nested
    class OverASlice extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            ByteBuffer memory = ByteBuffer.allocate(room(bytes) + 3).position(3).slice();
            return ByteReader.of(among(memory, bytes).slice(), profile, limits);
        }
    }

    @Nested
    class OverADirectBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            return ByteReader.of(among(ByteBuffer.allocateDirect(room(bytes)), bytes), profile, limits);
        }
    }

    @Nested
    class OverAReadOnlyBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            ByteBuffer memory = among(ByteBuffer.allocate(room(bytes)), bytes);
            return ByteReader.of(memory.asReadOnlyBuffer(), profile, limits);
        }
    }

    @Nested
    class InPlaceOverADirectBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            return ByteReader.viewOf(among(ByteBuffer.allocateDirect(room(bytes)), bytes), profile, limits);
        }
    }

    @Nested
    class InPlaceOverAReadOnlyBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            ByteBuffer memory = among(ByteBuffer.allocate(room(bytes)), bytes);
            return ByteReader.viewOf(memory.asReadOnlyBuffer(), profile, limits);
        }
    }

    /** A view copies a small buffer, so this reads a part of a large one. */
    @Nested
    class InPlaceOverALargeBuffer extends ByteReaderContract {
        @Override
        ByteReader over(byte[] bytes, ReadProfile profile, ReadLimits limits) {
            ByteBuffer memory = among(ByteBuffer.allocateDirect(room(bytes) + 4096), bytes);
            return ByteReader.viewOf(memory.limit(memory.capacity()), profile, limits)
                    .between(0, bytes.length);
        }
    }

    @Test
    void viewsOfSmallAndLargeBuffersShareTheirMemoryButNotTheirLimit() {
        for (int size : new int[] {20, 512, 513, 4096}) {
            ByteBuffer memory = ByteBuffer.allocateDirect(3 + size).position(3);
            ByteReader in = ByteReader.viewOf(memory, ReadProfile.STRICT, ReadLimits.DEFAULT)
                    .skip(2)
                    .copy();
            memory.limit(0);

            ByteBuffer bytes = in.readByteBuffer(1);
            Records records = in.readRecords(1);
            memory.clear().put(5, (byte) 0x0a).put(6, (byte) 0x0b).limit(0);

            assertEquals(hexBuffer("0a"), bytes);
            assertEquals(hexBuffer("0b"), records.buffer());
            assertTrue(bytes.isReadOnly() && records.buffer().isReadOnly());
        }
    }

    @Test
    void readingABufferLeavesItsPosition() {
        ByteBuffer heap = hexBuffer("0a0b0c").position(1);
        ByteBuffer readOnly = heap.asReadOnlyBuffer();

        assertEquals(0x0b, ByteReader.of(heap).readInt8());
        assertEquals(0x0b, ByteReader.of(readOnly).readInt8());

        assertEquals(1, heap.position());
        assertEquals(1, readOnly.position());
    }

    @Test
    void slicesShareTheArrayAndCopiesDoNot() {
        byte[] bytes = hex("0a0b");
        ByteReader in = ByteReader.of(bytes);
        ByteBuffer slice = in.readByteBuffer(1);
        byte[] copy = in.readByteArray(1);

        bytes[0] = 1;
        bytes[1] = 1;

        assertEquals(1, slice.get(0));
        assertEquals(0x0b, copy[0]);
    }

    @Test
    void aReaderWithoutProfileOrLimitsIsRefused() {
        byte[] bytes = hex("00");

        assertThrows(NullPointerException.class, () -> ByteReader.of(bytes, null, ReadLimits.DEFAULT));
        assertThrows(NullPointerException.class, () -> ByteReader.of(bytes, ReadProfile.STRICT, null));
    }
}
