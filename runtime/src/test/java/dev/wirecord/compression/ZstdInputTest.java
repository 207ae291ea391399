package dev.wirecord.compression;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZstdInputTest {

    private static final int SIZE = 200;

    @ParameterizedTest
    @ValueSource(ints = {1, SIZE - 1, SIZE, SIZE + 1})
    void aFrameWithAContentSizeFillsNoMoreThanTheRequestedLength(int length) throws IOException {
        byte[] content = new byte[SIZE];
        new Random(1).nextBytes(content);
        byte[] frame = Zstd.compress(content);
        byte[] target = new byte[2 * SIZE];
        int expected = Math.min(length, SIZE);

        try (InputStream in = new ZstdInput(frame, 0, frame.length)) {
            assertEquals(SIZE, in.available());
            assertEquals(expected, in.read(target, 0, length));

            assertArrayEquals(Arrays.copyOf(Arrays.copyOf(content, expected), target.length), target);
            assertArrayEquals(Arrays.copyOfRange(content, expected, SIZE), in.readAllBytes());
        }
    }
}
