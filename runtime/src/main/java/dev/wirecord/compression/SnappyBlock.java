package dev.wirecord.compression;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Decompresses a snappy block with bounds checks. It replaces the Java fallback of snappy-java 1.1.8, which writes past the
 * end of its target, even for a valid block, and so corrupts the heap.
 *
 * <p>A block starts with its uncompressed size as a varint. Each element after that is a literal or a copy of earlier
 * output. The two lowest bits of an element's first byte, the tag, are its type.
 */
@NullMarked
final class SnappyBlock {

    private static final int LITERAL = 0;
    private static final int COPY_WITH_1_BYTE_OFFSET = 1;
    private static final int COPY_WITH_2_BYTE_OFFSET = 2;

    // The length of a longer literal follows its tag in 1 to 4 bytes.
    private static final int MAX_LENGTH_IN_TAG = 60;

    private final byte[] bytes;
    private final int end;
    private int at;

    private final byte[] target;
    private final int targetStart;
    private final int targetEnd;
    private int to;

    private SnappyBlock(byte[] bytes, int at, int length, byte[] target, int offset, int size) {
        this.bytes = bytes;
        this.at = at;
        this.end = at + length;
        this.target = target;
        this.targetStart = offset;
        this.targetEnd = offset + size;
        this.to = offset;
    }

    /**
     * Fills {@code size} bytes of the target, and changes no others.
     *
     * @param size the uncompressed size, which the caller has read from the block
     * @throws IOException if the block is invalid
     */
    static void decompress(byte[] bytes, int at, int length, byte[] target, int offset, int size) throws IOException {
        new SnappyBlock(bytes, at, length, target, offset, size).decompress();
    }

    private void decompress() throws IOException {
        skipUncompressedSize();
        while (at < end) {
            int tag = bytes[at++] & 0xff;
            int length = (tag >> 2) + 1;
            switch (tag & 0x03) {
                case LITERAL ->
                    appendLiteral(length <= MAX_LENGTH_IN_TAG ? length : readUnsigned(length - MAX_LENGTH_IN_TAG) + 1);
                // This tag has three bits of the offset, and three bits for a length from 4 to 11.
                case COPY_WITH_1_BYTE_OFFSET ->
                    appendCopy(((tag >> 5) << 8) | readUnsigned(1), ((tag >> 2) & 0x07) + 4);
                case COPY_WITH_2_BYTE_OFFSET -> appendCopy(readUnsigned(2), length);
                default -> appendCopy(readUnsigned(4), length);
            }
        }
        require(to == targetEnd);
    }

    private void skipUncompressedSize() {
        while (bytes[at] < 0) {
            at++;
        }
        at++;
    }

    /** Reads a little-endian number of {@code count} bytes. */
    private long readUnsigned(int count) throws IOException {
        require(count <= end - at);
        long number = 0;
        for (int i = 0; i < count; i++) {
            number |= (bytes[at++] & 0xffL) << (Byte.SIZE * i);
        }
        return number;
    }

    private void appendLiteral(long length) throws IOException {
        require(length <= end - at && length <= targetEnd - to);
        System.arraycopy(bytes, at, target, to, (int) length);
        at += (int) length;
        to += (int) length;
    }

    private void appendCopy(long offset, int length) throws IOException {
        require(offset > 0 && offset <= to - targetStart && length <= targetEnd - to);
        int from = to - (int) offset;
        int copyEnd = to + length;
        // A copy that is longer than its offset repeats its own output, which System.arraycopy does not do.
        while (to < copyEnd) {
            int count = Math.min(to - from, copyEnd - to);
            System.arraycopy(target, from, target, to, count);
            to += count;
        }
    }

    private static void require(boolean isValid) throws IOException {
        if (!isValid) {
            throw new IOException("invalid snappy block");
        }
    }
}
