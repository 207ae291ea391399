package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables are the output of hexyl 0.8 and 0.17. */
class HexylFormTest {

    private static final String HEARTBEAT = "00000017000c00040000000000026d6500026700000003026d0000";

    @ParameterizedTest
    @ValueSource(strings = {"""
                ┌────────┬─────────────────────────┬─────────────────────────┬────────┬────────┐
                │00000000│ 00 00 00 17 00 0c 00 04 ┊ 00 00 00 00 00 02 6d 65 │000•0_0•┊00000•me│
                │00000010│ 00 02 67 00 00 00 03 02 ┊ 6d 00 00                │0•g000••┊m00     │
                └────────┴─────────────────────────┴─────────────────────────┴────────┴────────┘
                """, """
                +--------+-------------------------+-------------------------+--------+--------+
                |00000000| 00 00 00 17 00 0c 00 04 | 00 00 00 00 00 02 6d 65 |000•0_0•|00000•me|
                |00000010| 00 02 67 00 00 00 03 02 | 6d 00 00                |0•g000••|m00     |
                +--------+-------------------------+-------------------------+--------+--------+
                """, """
                 00000000  00 00 00 17 00 0c 00 04   00 00 00 00 00 02 6d 65  ⋄⋄⋄•⋄_⋄• ⋄⋄⋄⋄⋄•me\s
                 00000010  00 02 67 00 00 00 03 02   6d 00 00                 ⋄•g⋄⋄⋄•• m⋄⋄     \s
                """, """
                ┌────────┬─────────────────────────┬─────────────────────────┬─────────────────────────┐
                │00000000│ 00 00 00 17 00 0c 00 04 ┊ 00 00 00 00 00 02 6d 65 ┊ 00 02 67 00 00 00 03 02 │
                │00000018│ 6d 00 00                ┊                         ┊                         │
                └────────┴─────────────────────────┴─────────────────────────┴─────────────────────────┘
                """, """
                ┌────────┬─────────────────────────┬────────┐
                │00000000│ 00 00 00 17 00 0c 00 04 │⋄⋄⋄•⋄_⋄•│
                │00000008│ 00 00 00 00 00 02 6d 65 │⋄⋄⋄⋄⋄•me│
                │00000010│ 00 02 67 00 00 00 03 02 │⋄•g⋄⋄⋄••│
                │00000018│ 6d 00 00                │m⋄⋄     │
                └────────┴─────────────────────────┴────────┘
                """})
    void readsEveryBorderAndPanelCount(String table) {
        GivenBytes given = BytesText.read(table);

        assertEquals(HEARTBEAT, HexFormat.of().formatHex(given.bytes()));
        assertEquals("a dump of hexyl", given.form());
    }

    @Test
    void expandsSqueezedLines() {
        String table = """
                ┌────────┬─────────────────────────┬─────────────────────────┬────────┬────────┐
                │00000000│ 00 00 00 00 00 00 00 00 ┊ 00 00 00 00 00 00 00 00 │⋄⋄⋄⋄⋄⋄⋄⋄┊⋄⋄⋄⋄⋄⋄⋄⋄│
                │*       │                         ┊                         │        ┊        │
                │00000040│                         ┊                         │        ┊        │
                └────────┴─────────────────────────┴─────────────────────────┴────────┴────────┘
                """;

        assertEquals(
                "00".repeat(64), HexFormat.of().formatHex(BytesText.read(table).bytes()));
    }

    @Test
    void rejectsGroupsWhoseByteOrderIsUnknown() {
        String table = """
                ┌────────┬───────────────────┬───────────────────┬────────┬────────┐
                │00000000│ 00000017 000c0004 ┊ 00000000 00026d65 │⋄⋄⋄•⋄_⋄•┊⋄⋄⋄⋄⋄•me│
                └────────┴───────────────────┴───────────────────┴────────┴────────┘
                """;

        assertEquals(
                "Line 2 must have single bytes in hex: run hexyl without --base and --group-size.",
                assertThrows(InputException.class, () -> BytesText.read(table)).getMessage());
    }
}
