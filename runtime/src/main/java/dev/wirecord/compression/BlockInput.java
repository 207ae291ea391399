package dev.wirecord.compression;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * A stream of blocks that are decompressed one at a time: into the caller's buffer if they fit, otherwise into one of
 * its own.
 */
abstract class BlockInput extends InputStream {

    static final SpareBuffers SPARE = new SpareBuffers();

    private static final byte[] NO_BLOCK = {};

    /** The compressed bytes. */
    final byte[] bytes;

    private final int end;
    private int at;

    /** A block that is larger than the caller's buffer, and the part that has not been returned yet. */
    private byte[] block = NO_BLOCK;

    private int from;
    private int to;

    BlockInput(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + length;
    }

    /** Moves to the next block, and returns how many bytes it has at most when decompressed; -1 when there is none. */
    abstract int nextBlock() throws IOException;

    /**
     * Decompresses that block into at most {@code maxSize} bytes of {@code target}, and returns its size.
     *
     * @param maxSize the result of {@link #nextBlock} or {@link #bufferSize}
     */
    abstract int decompress(byte[] target, int offset, int maxSize) throws IOException;

    /**
     * Decompresses that block into a buffer that is smaller than {@link #nextBlock} returned, and returns its size. Returns -1
     * if that fails, or if the format states the exact size.
     */
    int tryDecompress(byte[] target) {
        return -1;
    }

    /** Returns the size of the buffer to allocate for that block, which is at most the result of {@link #nextBlock}. */
    int bufferSize(int maxSize) {
        return maxSize;
    }

    /** How many compressed bytes are left. */
    final int left() {
        return end - at;
    }

    /** Moves past compressed bytes and returns where they begin. */
    final int take(int length) throws EOFException {
        if (length > end - at) {
            throw new EOFException("truncated stream: expected " + length + " more bytes");
        }
        int taken = at;
        at += length;
        return taken;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (from == to) {
            int most = nextBlock();
            if (most < 0) {
                return -1;
            }
            if (most <= length) {
                int size = decompress(target, offset, most);
                if (size > 0) {
                    return size;
                }
            } else {
                to = decompressToBlock(most);
                from = 0;
                // The size of a block can be unknown until it has been decompressed.
                block = SpareBuffers.isOversized(block, to) ? Arrays.copyOf(block, to) : block;
            }
        }
        int copied = Math.min(length, to - from);
        System.arraycopy(block, from, target, offset, copied);
        from += copied;
        return copied;
    }

    private int decompressToBlock(int maxSize) throws IOException {
        if (block.length == 0) {
            block = SPARE.take();
        }
        if (block.length >= maxSize) {
            return decompress(block, 0, maxSize);
        }
        int size = tryDecompress(block);
        if (size >= 0) {
            return size;
        }
        int needed = bufferSize(maxSize);
        block = block.length < needed ? new byte[needed] : block;
        return decompress(block, 0, needed);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public void close() {
        SPARE.give(block);
        block = NO_BLOCK;
        from = to;
    }
}
