package dev.wirecord.compression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the limits of the pool that wire.md states, and which buffer a request gets. */
class SpareBuffersTest {

    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    @BeforeEach
    void emptyPool() {
        Pool.drain();
    }

    @Test
    void retainsAtMost32MiB() {
        for (int size = 8 * MIB; size > 0; size /= 2) {
            for (int i = 0; i < 5; i++) {
                SpareBuffers.give(new byte[size]);
            }
        }

        long retained = Pool.drain().stream().mapToLong(buffer -> buffer.length).sum();

        assertTrue(retained > 31 * MIB && retained <= 32 * MIB, retained + " bytes");
    }

    @Test
    void aSmallRequestNeitherGetsNorDisplacesALargeBuffer() {
        byte[] large = new byte[128 * KIB + 1];
        SpareBuffers.give(large);

        byte[] small = SpareBuffers.take(128 * KIB);
        SpareBuffers.give(small);

        assertEquals(128 * KIB, small.length);
        assertSame(large, SpareBuffers.take(large.length));
    }

    @Test
    void aBufferThatIsTooSmallMakesWayForALargerOneOfItsClass() {
        for (int i = 0; i < 4; i++) {
            SpareBuffers.give(new byte[600 * KIB]);
        }

        byte[] larger = SpareBuffers.take(900 * KIB);
        SpareBuffers.give(larger);

        assertEquals(900 * KIB, larger.length);
        assertSame(larger, SpareBuffers.take(900 * KIB));
    }

    @Test
    void contentOfUnknownSizeGetsTheLargestBufferThatItCouldNeed() {
        byte[] expected = new byte[500 * KIB];
        List.of(new byte[KIB], new byte[300 * KIB], expected, new byte[MIB]).forEach(SpareBuffers::give);

        assertSame(expected, SpareBuffers.take(1, 400 * KIB));
    }
}
