package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class CharacterRowsTest {

    private static final byte[] BYTES =
            HexFormat.of().parseHex("00000017000c00040000002a00026d65" + "0002670000000102" + "6d0000205c20c3bc");

    private static final String OD = """
            0000000  \\0  \\0  \\0 027  \\0  \\f  \\0 004  \\0  \\0  \\0   *  \\0 002   m   e
            0000020  \\0 002   g  \\0  \\0  \\0 001 002   m  \\0  \\0       \\     303 274
            0000040
            """;

    @Test
    void od() {
        GivenBytes given = BytesText.read(OD);

        assertArrayEquals(BYTES, given.bytes());
        assertEquals("a dump of od, in characters", given.form());
        assertArrayEquals(BYTES, BytesText.read(OD.replace("0000040\n", "")).bytes());
    }

    @Test
    void hexdump() {
        GivenBytes given = BytesText.read(OD.replace("0000020", "0000010").replace("0000040", "0000020"));

        assertArrayEquals(BYTES, given.bytes());
        assertEquals("a dump of hexdump, in characters", given.form());
    }

    @Test
    void spacesAtTheEndMayBeLost() {
        String dump = "0000000  \\0  \\0  \\0 001   a\n0000010\n";

        assertArrayEquals(
                new byte[] {0, 0, 0, 1, 'a', ' ', ' ', ' '},
                BytesText.read(dump).bytes());
    }

    @Test
    void linesThatWereMovedAreRefused() {
        String moved = OD.replace("0000020  ", "0000020 ");

        assertEquals(
                "Line 1 must have 32 characters to reach the next offset.",
                assertThrows(InputException.class, () -> BytesText.read(moved)).getMessage());
    }

    @Test
    void repeatedLines() {
        String row = "  \\0".repeat(16);

        assertArrayEquals(
                new byte[48], BytesText.read("0000000" + row + "\n*\n0000060\n").bytes());
    }
}
