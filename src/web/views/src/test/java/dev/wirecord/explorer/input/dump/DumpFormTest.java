package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DumpFormTest {

    /** 27 bytes, the frame of a Heartbeat, in the output of the programs as Debian has them. */
    private static final byte[] FRAME =
            HexFormat.of().parseHex("00000017000c00040000000000026d6500026700000003026d0000");

    private static final byte[] TWO_FRAMES =
            HexFormat.of().parseHex(HexFormat.of().formatHex(FRAME).repeat(2));

    private static byte[] parse(String text) {
        return BytesText.read(text).bytes();
    }

    @Test
    void xxd() {
        assertArrayEquals(FRAME, parse("""
            00000000: 0000 0017 000c 0004 0000 0000 0002 6d65  ..............me
            00000010: 0002 6700 0000 0302 6d00 00              ..g.....m..
            """));
    }

    /** A few lines must not take the memory of a whole disk. */
    @Test
    void repetitionsHaveALimitTogether() {
        String zeros = "  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|\n";
        String dump = "00000000" + zeros + "*\n00a00000" + zeros + "*\n01400000" + zeros + "01400010\n";

        String message = assertThrows(InputException.class, () -> parse(dump)).getMessage();
        assertEquals(
                "Line 3 is repeated, and the total of all repetitions exceeds the limit of 16777216 bytes.", message);
    }

    @Test
    void hexdump() {
        assertArrayEquals(FRAME, parse("""
            00000000  00 00 00 17 00 0c 00 04  00 00 00 00 00 02 6d 65  |..............me|
            00000010  00 02 67 00 00 00 03 02  6d 00 00                 |..g.....m..|
            0000001b
            """));
    }

    @Test
    void od() {
        assertArrayEquals(FRAME, parse("""
            0000000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
            0000020 00 02 67 00 00 00 03 02 6d 00 00
            0000033
            """));
        assertArrayEquals(FRAME, parse("""
            000000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
            000010 00 02 67 00 00 00 03 02 6d 00 00
            00001b
            """));
    }

    @Test
    void tcpdumpAndWireshark() {
        assertArrayEquals(FRAME, parse("""
            \t0x0000:  0000 0017 000c 0004 0000 0000 0002 6d65  ..............me
            \t0x0010:  0002 6700 0000 0302 6d00 00              ..g.....m..
            """));
        assertArrayEquals(FRAME, parse("""
            0000   00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65   ..............me
            0010   00 02 67 00 00 00 03 02 6d 00 00                  ..g.....m..
            """));
    }

    @Test
    void theGridOfThisCommand() {
        assertArrayEquals(FRAME, parse("""
                  0  1  2  3  4  5  6  7  8  9  A  B  C  D  E  F
            0000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
            0010 00 02 67 00 00 00 03 02 6d 00 00
            """));
    }

    /** Packets of one dump, of which the first two bytes have the offsets 0 and 1, as text2pcap takes them. */
    @Test
    void packetsWithTheirSides() {
        List<Piece> pieces = BytesText.read("""
            I 2026-12-23 16:02:11.250
            000000 00 00 00 17
            000004 00 0c 00 04
            000008
            O 2026-12-23 16:02:11.251
            000000 00 00 00 06
            000004
            """).pieces();

        assertEquals(
                List.of(Speaker.ONE, Speaker.OTHER),
                pieces.stream().map(Piece::speaker).toList());
        assertArrayEquals(
                new byte[] {0, 0, 0, 0x17, 0, 0xc, 0, 4}, pieces.get(0).bytes());
        assertArrayEquals(new byte[] {0, 0, 0, 6}, pieces.get(1).bytes());
    }

    @Test
    void widerLines() {
        // xxd -c 32 of two frames
        assertArrayEquals(TWO_FRAMES, parse("""
            00000000: 0000 0017 000c 0004 0000 0000 0002 6d65 0002 6700 0000 0302 6d00 0000 0000 1700  ..............me..g.....m.......
            00000020: 0c00 0400 0000 0000 026d 6500 0267 0000 0003 026d 0000                           .........me..g.....m..
            """));
        // od -A d -t x1 -w27
        assertArrayEquals(TWO_FRAMES, parse("""
            0000000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65 00 02 67 00 00 00 03 02 6d 00 00
            0000027 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65 00 02 67 00 00 00 03 02 6d 00 00
            0000054
            """));
    }

    /** Dumps of a part of a file. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                // od -A x -t x1 -j 8
                """
                000008 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
                000018 00 02 67 00 00 00 03 02 6d 00 00
                000023
                """,
                // od -t x1 -j 8
                """
                0000010 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
                0000030 00 02 67 00 00 00 03 02 6d 00 00
                0000043
                """,
                // od -A d -t x1z -j 8
                """
                0000008 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65  >..............me<
                0000024 00 02 67 00 00 00 03 02 6d 00 00                 >..g.....m..<
                0000035
                """,
                // xxd -s 8
                """
                00000008: 0000 0017 000c 0004 0000 0000 0002 6d65  ..............me
                00000018: 0002 6700 0000 0302 6d00 00              ..g.....m..
                """,
                // hexdump -C -s 8
                """
                00000008  00 00 00 17 00 0c 00 04  00 00 00 00 00 02 6d 65  |..............me|
                00000018  00 02 67 00 00 00 03 02  6d 00 00                 |..g.....m..|
                00000023
                """
            })
    void offsetsThatDoNotBeginAtZero(String dump) {
        assertArrayEquals(FRAME, parse(dump));
    }

    @Test
    void formatHexOfPowerShell() {
        assertArrayEquals(FRAME, parse("""


                       Path: C:\\kafka\\request.bin

                       00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F

            00000000   00 00 00 17 00 0C 00 04 00 00 00 00 00 02 6D 65  ..............me
            00000010   00 02 67 00 00 00 03 02 6D 00 00                 ..g.....m..
            """));
        // PowerShell 7, which has a replacement character for what it cannot show, and one space before the text
        assertArrayEquals(FRAME, parse("""

               Label: C:\\kafka\\request.bin

                      Offset Bytes                                           Ascii
                             00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F
                      ------ ----------------------------------------------- -----
            0000000000000000 00 00 00 17 00 0C 00 04 00 00 00 00 00 02 6D 65 ??????????????me
            0000000000000010 00 02 67 00 00 00 03 02 6D 00 00                ??g?????m??
            """.replace('?', '\ufffd')));
    }

    @Test
    void hxd() {
        String dump = """
            Offset(h) 00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F

            00000000  00 00 00 17 00 0C 00 04 00 00 00 00 00 02 6D 65  ..............me
            00000010  00 02 67 00 00 00 03 02 6D 00 00                 ..g.....m..
            """;

        assertArrayEquals(FRAME, parse(dump));
        // as web pages and word processors give it back
        assertArrayEquals(FRAME, parse(dump.replace(' ', '\u00a0')));
    }

    @Test
    void logsOfNetty() {
        assertArrayEquals(FRAME, parse("""
            [id: 0x5f7a3a1b, L:/127.0.0.1:9092 - R:/127.0.0.1:50412] READ: 27B
                     +-------------------------------------------------+
                     |  0  1  2  3  4  5  6  7  8  9  a  b  c  d  e  f |
            +--------+-------------------------------------------------+----------------+
            |00000000| 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65 |..............me|
            |00000010| 00 02 67 00 00 00 03 02 6d 00 00                |..g.....m..     |
            +--------+-------------------------------------------------+----------------+
            """));
    }

    @Test
    void linesThatAreRepeated() {
        byte[] bytes = parse("""
            00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00  |................|
            *
            00000040  61 62                                             |ab|
            00000042
            """);

        assertEquals(0x42, bytes.length);
        assertEquals('b', bytes[0x41]);
    }

    @Test
    void textThatLooksLikeDigitsIsNotTakenForBytes() {
        // The text column of the last line reads "ab".
        assertArrayEquals("0123456789abcdefab".getBytes(StandardCharsets.US_ASCII), parse("""
            00000000: 3031 3233 3435 3637 3839 6162 6364 6566  0123456789abcdef
            00000010: 6162                                     ab
            """));
    }

    /** In each dump one thing is wrong on the second line. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "00000010: 0002 67O0 0000 0302 6d00 00              ..g.....m.. | column 18: \"O\" is not a hex digit.",
                "00000010: 0002 670 0000 0302 6d00 00               ..g.....m.. | column 16: \"670\" has an odd number"
                        + " of hex digits.",
                "00000010: 0002 0000 0302 6d00 00                   ..g.....m.. | does not show where its bytes end.",
                "0000001O: 0002 6700 0000 0302 6d00 00              ..g.....m.. | must start with an offset, like"
                        + " the previous lines.",
                "*                                                              | marks a repetition, but no offset"
                        + " follows to determine its length."
            })
    void mistakesInDumpsAreRefusedAtTheirPlace(String second, String reason) {
        String dump = "00000000: 0000 0017 000c 0004 0000 0000 0002 6d65  ..............me\n" + second;

        String message = assertThrows(InputException.class, () -> parse(dump)).getMessage();
        assertEquals("Line 2" + (reason.startsWith("column") ? ", " : " ") + reason, message);
    }

    @Test
    void aMissingLineIsNoticed() {
        assertEquals(
                "Line 1 must have 32 bytes to reach the next offset.",
                assertThrows(InputException.class, () -> parse("""
                    00000000  00 00 00 17 00 0c 00 04  00 00 00 00 00 02 6d 65  |..............me|
                    00000020  00 02 67 00 00 00 03 02  6d 00 00                 |..g.....m..|
                    """)).getMessage());
        assertEquals(
                "Line 1 must have 27 bytes to reach the next offset.",
                assertThrows(InputException.class, () -> parse("""
                    00000000  00 00 00 17 00 0c 00 04  00 00 00 00 00 02 6d 65  |..............me|
                    0000001b
                    """)).getMessage());
    }

    /** The offsets are octal, and none of them says how long the last line is repeated. */
    @Test
    void aRepetitionAtTheEndIsRefused() {
        assertEquals(
                "Line 3 marks a repetition, but no offset follows to determine its length.",
                assertThrows(InputException.class, () -> parse("""
                    0000000 00 00 00 17 00 0c 00 04 00 00 00 00 00 02 6d 65
                    0000020 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00 00
                    *
                    """)).getMessage());
    }

    @Test
    void aRepetitionThatIsTooLongIsRefused() {
        String dump = """
            00000000  00 00 00 00 00 00 00 00  00 00 00 00 00 00 00 00
            *
            7fffffff0
            """;

        assertEquals(
                "Line 1 is repeated beyond the limit of 16777216 bytes.",
                assertThrows(InputException.class, () -> parse(dump)).getMessage());
    }
}
