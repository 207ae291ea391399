package dev.wirecord.explorer.input.literal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HexFormTest {

    /** 27 bytes, the frame of a Heartbeat. */
    private static final byte[] FRAME =
            HexFormat.of().parseHex("00000017000c00040000000000026d6500026700000003026d0000");

    private static byte[] parse(String text) {
        return BytesText.read(text).bytes();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000017000c00040000000000026d6500026700000003026d0000",
                "00000017000c00040000000000026d6500026700000003026d0000\n",
                "00000017 000c 0004 00000000 00026d65 00 0267 00000003 026d 00 00",
                "00:00:00:17:00:0c:00:04:00:00:00:00:00:02:6d:65:00:02:67:00:00:00:03:02:6d:00:00",
                "0x00000017000C00040000000000026D6500026700000003026D0000",
                "{0x00, 0x00, 0x00, 0x17, 0x00, 0x0c, 0x00, 0x04, 0x00000000, 0x00026d65, 0x00026700000003026d0000}",
                "'\\x00\\x00\\x00\\x17\\x00\\x0c\\x00\\x04' 0000000000026d65 00 02 67 00 00 00 03 02 6d 00 00",
            })
    void digits(String text) {
        assertArrayEquals(FRAME, parse(text));
    }

    @Test
    void spacesThatDoNotBreakAndDashes() {
        assertArrayEquals(new byte[] {0, 0, 0, 0x17, 0, 0xc}, parse("00\u00a000\u200b00\u202f17\u201300\u00ad0c"));
    }

    /** A grid of bytes has its columns numbered like this, and so may a message begin. */
    @Test
    void bytesThatCountUp() {
        String count = "00 01 02 03 04 05 06 07 08 09 0a 0b 0c 0d 0e 0f";

        assertEquals(16, parse(count).length);
        assertEquals(32, parse(count + "\n" + count).length);
    }

    @Test
    void aFrameOnEachLineIsNoDump() {
        // sizes of 4 and 8 bytes, which differ by what is on the first line
        String frames = "00000004 00 01 02 03\n00000008 00 01 02 03 04 05 06 07";

        assertEquals(20, parse(frames).length);
        assertEquals(8, parse("0012 0000\n0014 0000").length);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "00 g0     | Line 1, column 4: \"g\" is not a hex digit.",
                "00 0g     | Line 1, column 5: \"g\" is not a hex digit, and the preceding byte has only one digit.",
                "0 0       | Line 1, column 2: \" \" is not a hex digit, and the preceding byte has only one digit.",
                "00 1      | The last byte has only one hex digit.",
                "00 <b>    | Line 1, column 4: \"<\" is not a hex digit.",
                "0\u0660   | Line 1, column 2: \"\u0660\" is not a hex digit, and the preceding byte has only one"
                        + " digit.",
                "\uff10\uff10 | Line 1, column 1: \"\uff10\" is not a hex digit."
            })
    void anythingElseIsRefusedAtItsPlace(String text, String reason) {
        assertEquals(
                reason, assertThrows(InputException.class, () -> parse(text)).getMessage());
    }

    @Test
    void thePlaceIsCountedInLines() {
        assertEquals(
                "Line 3, column 2: \"x\" is not a hex digit, and the preceding byte has only one digit.",
                assertThrows(InputException.class, () -> parse("00\n\n1x")).getMessage());
    }
}
