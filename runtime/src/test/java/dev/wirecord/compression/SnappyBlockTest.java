package dev.wirecord.compression;

import static dev.wirecord.Hex.hex;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

/** Compares the results and verdicts of {@link SnappyBlock} with those of the native decompressor. */
class SnappyBlockTest {

    // The number of unrelated bytes before and after a block and its target.
    private static final int MARGIN = 8;

    @Test
    void validBlocksOfAnySizeGiveTheOriginalBytes() throws IOException {
        Random random = new Random(1);
        for (int size : new int[] {0, 1, 60, 61, 256, 257, 3_000, 65_536, 200_000}) {
            for (int alphabet : new int[] {1, 2, 5, 256}) {
                byte[] original = new byte[size];
                for (int i = 0; i < size; i++) {
                    original[i] = (byte) random.nextInt(alphabet);
                }

                assertEquals(Optional.of(ByteBuffer.wrap(original)), decompress(Snappy.compress(original), size));
            }
        }
    }

    @Test
    void changedAndTruncatedBlocksGetTheNativeResult() throws IOException {
        int valid = 0;
        int invalid = 0;
        for (byte[] block : samples()) {
            int size = Snappy.uncompressedLength(block);
            assertTrue(assertNativeResult(block, size));
            // SnappyInput validates the uncompressed size, so it stays.
            for (int at = size < 128 ? 1 : 2; at < block.length; at++) {
                assertNativeResult(Arrays.copyOf(block, at), size);
                for (int replacement = 0; replacement < 256; replacement++) {
                    byte[] changed = block.clone();
                    changed[at] = (byte) replacement;
                    if (assertNativeResult(changed, size)) {
                        valid++;
                    } else {
                        invalid++;
                    }
                }
            }
        }
        assertTrue(valid > 1_000 && invalid > 1_000, valid + " valid and " + invalid + " invalid blocks");
    }

    private static List<byte[]> samples() throws IOException {
        List<byte[]> blocks = new ArrayList<>();
        for (int repeats : new int[] {3, 12, 60}) {
            String text = "first" + "x".repeat(repeats) + "order ".repeat(repeats) + "0123456789 first 0123456789";
            blocks.add(Snappy.compress(text.getBytes(US_ASCII)));
        }
        // The compressor writes neither these lengths of 1 to 4 bytes for a short literal, nor an offset of 4 bytes.
        blocks.add(hex("0d f0 01 6162 f4 0100 6364 f8 010000 6566 fc 01000000 6768 13 03000000"));
        return blocks;
    }

    /** Returns whether the block is valid. */
    private static boolean assertNativeResult(byte[] block, int size) {
        Optional<ByteBuffer> expected = decompressNatively(block);
        assertEquals(expected, decompress(block, size), () -> HexFormat.of().formatHex(block));
        return expected.isPresent();
    }

    private static Optional<ByteBuffer> decompressNatively(byte[] block) {
        try {
            return Optional.of(ByteBuffer.wrap(Snappy.uncompress(block)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<ByteBuffer> decompress(byte[] block, int size) {
        byte[] source = new byte[MARGIN + block.length + MARGIN];
        System.arraycopy(block, 0, source, MARGIN, block.length);
        byte[] target = new byte[MARGIN + size + MARGIN];
        Arrays.fill(target, (byte) -1);
        Optional<ByteBuffer> result = Optional.of(ByteBuffer.wrap(target, MARGIN, size));
        try {
            SnappyBlock.decompress(source, MARGIN, block.length, target, MARGIN, size);
        } catch (IOException e) {
            result = Optional.empty();
        }
        assertEquals(-1L, ByteBuffer.wrap(target).getLong(0));
        assertEquals(-1L, ByteBuffer.wrap(target).getLong(MARGIN + size));
        return result;
    }
}
