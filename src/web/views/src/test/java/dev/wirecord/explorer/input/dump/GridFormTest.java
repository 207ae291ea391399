package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.wirecord.explorer.input.BytesText;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class GridFormTest {

    /** 27 bytes, the frame of a Heartbeat. */
    private static final byte[] FRAME =
            HexFormat.of().parseHex("00000017000c00040000000000026d6500026700000003026d0000");

    private static byte[] parse(String text) {
        return BytesText.read(text).bytes();
    }

    /** What Chromium copies of the grid on a page. */
    @Test
    void theGridOfAPage() {
        String grid = "offset 0 1 2 3 4 5 6 7 8 9 A B C D E F 0000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65"
                + " 0010 00 02 67 00 00 00 03 02 6d 00 00";

        assertArrayEquals(FRAME, parse(grid.replace(' ', '\n')));
        assertArrayEquals(FRAME, parse(grid.substring(grid.indexOf("0000")).replace(' ', '\n')));
    }

    @Test
    void bytesBelowEachOtherAreNoGrid() {
        assertArrayEquals(new byte[] {0, 0, 0, 0x17, 0, 0xc}, parse("00\n00\n00\n17\n000c"));
    }
}
