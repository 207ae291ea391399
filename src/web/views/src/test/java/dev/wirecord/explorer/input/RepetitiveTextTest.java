package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Long repetitions neither overflow the stack nor stall. A parser with quadratic time would take many minutes for them. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class RepetitiveTextTest {

    private static final String FRAME = "0000000e001200000000000700047465ff74";
    private static final InputReader READER = new InputReader(CodecRegistry.of());

    @ParameterizedTest
    @ValueSource(strings = {"(", "[", "{"})
    void openBracketsBeforeHexAreSkipped(String opening) {
        assertEquals(
                FRAME,
                HexFormat.of()
                        .formatHex(
                                BytesText.read(opening.repeat(20_000) + FRAME).bytes()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"byte(", "(vector "})
    void deeplyNestedCallsAreRejected(String opening) {
        assertThrows(InputException.class, () -> BytesText.read(opening.repeat(20_000)));
    }

    @Test
    void bytesInAHundredLevelsOfBracketsAreRead() {
        String text = "f(".repeat(99) + "[0, 0, 0, 200]" + ")".repeat(99);

        assertArrayEquals(new byte[] {0, 0, 0, (byte) 200}, BytesText.read(text).bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\t", "\n"})
    void whitespaceBeforeAFrameIsSkipped(String whitespace) {
        GivenBytes read = READER.unlessJson(whitespace.repeat(300_000) + FRAME).orElseThrow();

        assertEquals(FRAME, HexFormat.of().formatHex(read.bytes()));
    }

    @Test
    void aDumpRowOfManyGroupsIsRead() {
        String dump = "00000000: " + "0001  ".repeat(300_000) + "    ..\n";

        assertEquals(600_000, BytesText.read(dump).bytes().length);
    }

    @Test
    void theLimitOnRepetitionsCountsALongNumberByItsLength() {
        String text = "{0x" + "00".repeat(20_000) + " <repeats 1000000 times>}";

        String message =
                assertThrows(InputException.class, () -> BytesText.read(text)).getMessage();

        assertTrue(message.endsWith("The total of all repetitions exceeds the limit of 16777216 bytes."), message);
    }

    @Test
    void aRepeatedWordCountsOnceTowardsTheLimit() {
        assertEquals(
                20_000_000,
                BytesText.read("{0x0000000000000000 <repeats 2500000 times>}").bytes().length);
    }

    @Test
    void aFrameWithManyScramUserNamesIsNoToken() {
        byte[] token = ("n,," + "n=".repeat(500_000)).getBytes(StandardCharsets.US_ASCII);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + token.length)
                .putInt(token.length)
                .put(token);

        assertEquals(Optional.empty(), ForeignBytes.of(frame.array()));
    }
}
