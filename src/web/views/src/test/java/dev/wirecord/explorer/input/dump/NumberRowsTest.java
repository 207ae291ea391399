package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps of numbers, as the programs of Debian write them. */
class NumberRowsTest {

    /** 27 bytes, the frame of a Heartbeat. */
    private static final byte[] FRAME =
            HexFormat.of().parseHex("00000017000c00040000000000026d6500026700000003026d0000");

    private static byte[] parse(String text) {
        return BytesText.read(text).bytes();
    }

    /** The offsets say how many bytes the numbers have, and hexdump counts in hex where od counts in octal. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                // hexdump
                """
                0000000 0000 1700 0c00 0400 0000 0000 0200 656d
                0000010 0200 0067 0000 0203 006d 0000
                000001b
                """,
                // hexdump -b
                """
                0000000 000 000 000 027 000 014 000 004 000 000 000 000 000 002 155 145
                0000010 000 002 147 000 000 000 003 002 155 000 000
                000001b
                """,
                // hexdump -d
                """
                0000000   00000   05888   03072   01024   00000   00000   00512   25965
                0000010   00512   00103   00000   00515   00109   00000
                000001b
                """,
                // od
                """
                0000000 000000 013400 006000 002000 000000 000000 001000 062555
                0000020 001000 000147 000000 001003 000155 000000
                0000033
                """,
                // od -t x4
                """
                0000000 17000000 04000c00 00000000 656d0200
                0000020 00670200 02030000 0000006d
                0000033
                """,
                // od -t x8
                """
                0000000 04000c0017000000 656d020000000000
                0000020 0203000000670200 000000000000006d
                0000033
                """,
                // od -t d1
                """
                0000000    0    0    0   23    0   12    0    4    0    0    0    0    0    2  109  101
                0000020    0    2  103    0    0    0    3    2  109    0    0
                0000033
                """,
                // od -t x2z
                """
                0000000 0000 1700 0c00 0400 0000 0000 0200 656d  >..............me<
                0000020 0200 0067 0000 0203 006d 0000            >..g.....m..<
                0000033
                """,
                // od -A x -t x4 -j 8, of a file with 8 more bytes before the others
                """
                000008 17000000 04000c00 00000000 656d0200
                000018 00670200 02030000 0000006d
                000023
                """,
                // xxd -e
                """
                00000000: 17000000 04000c00 00000000 656d0200  ..............me
                00000010: 00670200 02030000   00006d           ..g.....m..
                """,
                // xxd -e -g2
                """
                00000000: 0000 1700 0c00 0400 0000 0000 0200 656d  ..............me
                00000010: 0200 0067 0000 0203 006d   00            ..g.....m..
                """,
                // xxd -b
                """
                00000000: 00000000 00000000 00000000 00010111 00000000 00001100  ......
                00000006: 00000000 00000100 00000000 00000000 00000000 00000000  ......
                0000000c: 00000000 00000010 01101101 01100101 00000000 00000010  ..me..
                00000012: 01100111 00000000 00000000 00000000 00000011 00000010  g.....
                00000018: 01101101 00000000 00000000                             m..
                """
            })
    void numbers(String dump) {
        assertArrayEquals(FRAME, parse(dump));
    }

    /** The first line alone, with the last offset or without it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                // od -t x2
                "0000000 0000 1700 0c00 0400 0000 0000 0200 656d\n0000020",
                "0000000 0000 1700 0c00 0400 0000 0000 0200 656d\n",
                // od -A x -t x4 -j 8
                "000008 17000000 04000c00 00000000 656d0200\n000018",
                // xxd -e
                "00000000: 17000000 04000c00 00000000 656d0200  ..............me"
            })
    void numbersOfOneLine(String dump) {
        assertArrayEquals(Arrays.copyOf(FRAME, 16), parse(dump));
    }

    @Test
    void bitsOfAShortLastLine() {
        // xxd -b
        assertArrayEquals(Arrays.copyOf(FRAME, 8), parse("""
            00000000: 00000000 00000000 00000000 00010111 00000000 00001100  ......
            00000006: 00000000 00000100                                      ..
            """));
    }

    @Test
    void aWordThatMayBeCutNeedsTheLastOffset() {
        assertEquals(
                "Line 2 ends with a zero that may be padding. Include the next line, which has the final offset.",
                assertThrows(InputException.class, () -> parse("""
                    0000000 0000 1700 0c00 0400 0000 0000 0200 656d
                    0000010 0200 0067 0000 0203 006d 0000
                    """)).getMessage());
    }
}
