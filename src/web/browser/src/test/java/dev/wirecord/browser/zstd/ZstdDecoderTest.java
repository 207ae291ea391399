package dev.wirecord.browser.zstd;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What zstd itself has compressed. */
class ZstdDecoderTest {

    private static final String WORDS = "the quick brown fox jumps over the lazy dog, and over another one";

    private final Random random = new Random(5);

    @Test
    @Tag("slow")
    void textsAreAsTheyWere() throws IOException {
        for (int level = 1; level <= 19; level++) {
            for (int size : new int[] {0, 1, 100, 5_000, 300_000}) {
                byte[] text = text(size);
                assertArrayEquals(text, decompressed(streamed(text, level)));
                assertArrayEquals(text, decompressed(Zstd.compress(text, level)));
            }
        }
    }

    private byte[] text(int size) {
        byte[] text = new byte[size];
        for (int i = 0; i < size; ) {
            int from = random.nextInt(WORDS.length());
            for (int at = from; at < WORDS.length() && i < size; at++) {
                text[i++] = (byte) WORDS.charAt(at);
            }
            if (i < size) {
                text[i++] = (byte) random.nextInt();
            }
        }
        return text;
    }

    private static byte[] streamed(byte[] text, int level) throws IOException {
        return streamed(text, level, true);
    }

    private static byte[] streamed(byte[] text, int level, boolean isChecked) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (ZstdOutputStreamNoFinalizer zstd = new ZstdOutputStreamNoFinalizer(compressed, level)) {
            zstd.setChecksum(isChecked);
            zstd.write(text);
        }
        return compressed.toByteArray();
    }

    private static byte[] decompressed(byte[] bytes) throws IOException {
        try (ZstdDecoder in = new ZstdDecoder(bytes, 0, bytes.length)) {
            return in.readAllBytes();
        }
    }

    @Test
    void damageIsSaidInTheWordsOfZstd() throws IOException {
        byte[] sound = streamed(text(5_000), 3);
        byte[] wrongChecksum = sound.clone();
        wrongChecksum[sound.length - 1]++;

        assertDamaged(Arrays.copyOf(sound, sound.length - 10));
        assertDamaged(wrongChecksum);
        assertDamaged("GET / HTTP".getBytes(StandardCharsets.US_ASCII));
    }

    /** Of texts with few letters, as zstd reads the end of many in a way that depends on the processor. */
    @Test
    void damageIsFoundWhereZstdFindsIt() throws IOException {
        for (int i = 0; i < 2000; i++) {
            StringBuilder text = new StringBuilder();
            while (text.length() < 500) {
                text.append(WORDS, random.nextInt(WORDS.length()), WORDS.length());
            }
            byte[] damaged = streamed(text.toString().getBytes(StandardCharsets.US_ASCII), 3, false);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();

            assertEquals(
                    result(new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(damaged))),
                    result(new ZstdDecoder(damaged, 0, damaged.length)),
                    () -> HexFormat.of().formatHex(damaged));
        }
    }

    /** The text, or what is wrong. */
    private static String result(InputStream in) throws IOException {
        try (in) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void assertDamaged(byte[] bytes) {
        IOException expected = assertThrows(
                IOException.class,
                () -> new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(bytes)).readAllBytes());
        IOException error = assertThrows(IOException.class, () -> decompressed(bytes));
        assertEquals(expected.getMessage(), error.getMessage());
    }
}
