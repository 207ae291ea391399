package dev.wirecord.compression;

import java.util.Arrays;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.jspecify.annotations.NullMarked;

/**
 * The LZ4 block format. A block is a series of sequences: a token with two lengths, literal bytes, and the offset of a match
 * in the earlier output.
 */
@NullMarked
final class Lz4Block {

    // A length with this value in the token continues in further bytes, up to the first one below 255.
    private static final int LONG_LENGTH = 0x0f;
    private static final int MIN_MATCH = 4;

    // Decompressors apply stricter checks near the end of their target, and Kafka's target is larger than most blocks.
    private static final int END_MARGIN = 64;

    private final byte[] bytes;
    private final int end;
    private int at;

    private Lz4Block(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + length;
    }

    /** Adds up the lengths in a block, and returns a target size that suffices for it. Only the decompressor validates it. */
    static long measure(byte[] bytes, int offset, int length) {
        return new Lz4Block(bytes, offset, length).measure();
    }

    private long measure() {
        long size = END_MARGIN;
        while (at < end) {
            int token = bytes[at++];
            int literals = readLength((token >> 4) & LONG_LENGTH);
            at += Math.min(literals + Short.BYTES, end - at);
            size += (long) literals + MIN_MATCH + readLength(token & LONG_LENGTH);
        }
        return size;
    }

    private int readLength(int fromToken) {
        int length = fromToken;
        for (boolean continues = length == LONG_LENGTH; continues && at < end; at++) {
            length += bytes[at] & 0xff;
            continues = bytes[at] == (byte) 0xff;
        }
        return length;
    }

    /**
     * Returns whether an invalid match with offset 0 yields what the target held before, which may be another batch. The Java
     * decompressors of lz4-java before 1.10.1 do that (CVE-2025-66566). Later ones and the native one write zeros.
     */
    static boolean leaksTarget(LZ4SafeDecompressor decompressor) {
        // Eight zeros, a match of four bytes with offset 0, and eight zeros. Literals are copied eight at a time,
        // so fewer would overwrite the bytes that the match then reads.
        byte[] block = {(byte) 0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, (byte) 0x80, 0, 0, 0, 0, 0, 0, 0, 0};
        byte[] target = new byte[END_MARGIN];
        Arrays.fill(target, (byte) 1);
        try {
            int size = decompressor.decompress(block, 0, block.length, target, 0, target.length);
            return !Arrays.equals(Arrays.copyOf(target, size), new byte[size]);
        } catch (LZ4Exception e) {
            return false;
        }
    }
}
