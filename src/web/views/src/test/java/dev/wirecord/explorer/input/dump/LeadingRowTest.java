package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests dumps that were selected from one of their bytes on. */
class LeadingRowTest {

    private static final String RULER = "00 01 02 03 04 05 06 07 08 09 0A 0B 0C 0D 0E 0F";

    private static String parse(String text) {
        return HexFormat.of().formatHex(BytesText.read(text).bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                0000 00 00 00 31 00 0c 00 04 00 01 02 03 00 09 62 20 |...1..........b |
                0010 6c 6c 69 6e 67 2d 31 00 08 62 69 6c 6c 69 6e 67 |lling-1..billing|
                0020 00 00 00 05 0f |.....|
                """, """
                0000 00 00 00 31 00 0c 00 04 00 01 02 03 00 09 62 20
                0010 6c 6c 69 6e 67 2d 31 00 08 62 69 6c 6c 69 6e 67
                0020 00 00 00 05 0f
                """, """
                0000 00 00 00 31 00 0c 00 04
                0008 00 01 02 03 00 09 62 20
                0010 6c 6c 69 6e 67 2d 31 00
                0018 08 62 69
                """})
    void readsEverySelectionOfAPage(String grid) {
        List<MatchResult> cells = Pattern.compile("(?<= )\\p{XDigit}{2}(?=\\s)")
                .matcher(grid)
                .results()
                .toList();
        for (int first = 0; first < cells.size(); first++) {
            StringBuilder expected = new StringBuilder();
            for (MatchResult last : cells.subList(first, cells.size())) {
                expected.append(last.group());
                String selection = grid.substring(cells.get(first).start(), last.end());
                if (selection.matches("(?:.. ){0,6}..\n0008( ..){8}|(?:.. ){0,14}..\n0010( ..){16}")) {
                    // This is also plain hex that ends with a string, so the page copies it without the offset.
                    List<String> readings = List.of(expected.toString(), selection.replaceAll("\\s", ""));
                    assertTrue(readings.contains(parse(selection)), selection);
                    continue;
                }

                assertEquals(expected.toString(), parse(selection), selection);
                assertEquals(expected.toString(), parse("\r\n " + selection.replace("\n", "\r\n")), selection);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0002 6d65  ..............me\n00000010: 0002 67    ..g",
                "00 02 6d 65  |..............me|\n00000010  00 02 67    |..g|\n00000013",
                "00 02 6d 65   ..............me\n0010   00 02 67    ..g",
                "0002 6d65\n\t0x0010:  0002 67",
                "00 02 6d 65\n0000020 00 02 67\n0000023",
                "00 02 6d 65 00 02 67 |...........me..g|",
                "00 02 6d 65 00 02 67 |...........me..g|\n0010 "
            })
    void readsOtherDumpsAndOtherEndsOfASelection(String selection) {
        assertEquals("00026d65000267", parse(selection));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                RULER,
                RULER + "  0123456789ABCDEF",
                RULER + " |0123456789ABCDEF|",
                RULER + "  Decoded text",
                "2026-12-23",
                "16 bytes skipped"
            })
    void aHeadingIsNoRow(String heading) {
        assertEquals("6d65", parse(heading + "\n0010 6d 65 |me|"));
    }

    @Test
    void aSelectionCanEndWithAnOffset() {
        assertEquals("046c6c696e672d3100", parse("04\n0008 6c 6c 69 6e 67 2d 31 00\n0010 "));
    }

    @Test
    void aTextColumnTellsBytesFromARuler() {
        assertEquals("000102030405060708090a0b0c0d0e0f6d", parse(RULER + " |................|\n0010 6d"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // The second line of this ListGroups request starts with its API key.
                "00 00 00 0a\n0010 00 00 00 00 00 07 ff ff",
                "00 00 00 0e\n0012 00 00",
                "0000000e\n0010 0000",
                "01\n0008 61 62\n00 00",
                // The body of a Metadata request for "my-topic".
                "00 00 00 01\n0008 6d 79 2d 74 6f 70 69 63",
                "01\n0008",
                "0001 61 62 63 64\n0005",
                "30  30"
            })
    void plainHexKeepsAllItsDigits(String hex) {
        assertEquals(hex.replaceAll("\\s", ""), parse(hex));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "00 00 00 00 31", "000 00 00 00 31"})
    void rejectsASelectionThatStartsBetweenDigits(String start) {
        String selection = start + " 00 0c 00 04 00 00 00 2a 00 09 62 69 |...1.......*..bi|\n0010 6c 6c |ll|";

        assertEquals(
                "Line 1 must start with a whole byte or a whole offset.",
                assertThrows(InputException.class, () -> parse(selection)).getMessage());
    }
}
