package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColoredInputTest {

    private static final String HEARTBEAT = "00000017000c00040000000000026d6500026700000003026d0000";

    private final InputReader reader = new InputReader(CodecRegistry.of());

    /** The output of hexyl and of grep on xxd, a log line, and an Elixir binary. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                ┌────────┬─────────────────────────┬─────────────────────────┬────────┬────────┐
                │\033[90m00000000\033[39m│ \033[90m00 00 00 \033[32m17 \033[90m00 \033[32m0c \033[90m00 \033[32m04\033[39m ┊ \033[90m00 00 00 00 00 \033[32m02 \033[36m6d 65\033[39m │\033[90m⋄⋄⋄\033[32m•\033[90m⋄\033[32m_\033[90m⋄\033[32m•\033[39m┊\033[90m⋄⋄⋄⋄⋄\033[32m•\033[36mme\033[39m│
                │\033[90m00000010\033[39m│ \033[90m00 \033[32m02 \033[36m67 \033[90m00 00 00 \033[32m03 02\033[39m ┊ \033[36m6d \033[90m00 00               \033[39m │\033[90m⋄\033[32m•\033[36mg\033[90m⋄⋄⋄\033[32m••\033[39m┊\033[36mm\033[90m⋄⋄     \033[39m│
                └────────┴─────────────────────────┴─────────────────────────┴────────┴────────┘
                """,
                """
                00000000: 0000 0017 000c 0004 0000 0000 0002 \033[01;31m\033[K6d\033[m\033[K65  ..............me
                00000010: 0002 6700 0000 0302 \033[01;31m\033[K6d\033[m\033[K00 00              ..g.....m..
                """,
                "00000017000c0004000000000002\033[01;31m\033[K6d\033[m\033[K650002670000000302\033[01;31m\033[K6d\033[m\033[K0000\n",
                "\033[2m10:15:30.123\033[0;39m \033[32mDEBUG\033[0;39m sent \033[38;5;242m00000017000c00040000000000026d6500026700000003026d0000\033(B\033[m\n",
                "\033[39m<<\033[0m\033[33m0\033[0m, 0, 0, 23, 0, 12, 0, 4, 0, 0, 0, 0, 0, 2, 109, 101, 0, 2, 103, 0, 0, 0, 3, 2, 109, 0, 0\033[39m>>\033[0m"
            })
    void readsArgumentsFilesAndUploads(String text) {
        byte[] file = text.getBytes(StandardCharsets.UTF_8);

        assertEquals(HEARTBEAT, hex(reader.text(text)));
        assertEquals(HEARTBEAT, hex(reader.unlessJson(text).orElseThrow()));
        assertEquals(HEARTBEAT, hex(reader.content(file)));
        assertEquals(HEARTBEAT, hex(reader.text(SavedText.orHex(file))));
    }

    @Test
    void detectsTextWhereverItsSampleEndsInASequence() {
        for (int padding = 0; padding < 16; padding++) {
            String text = " ".repeat(padding) + "\033[1;32m6d\033[0m ".repeat(1000);

            assertEquals("6d".repeat(1000), hex(reader.content(text.getBytes(StandardCharsets.UTF_8))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"000000081b5b33316d303000", "1b", "1b5b306d"})
    void keepsSequencesInRawBytes(String raw) {
        assertEquals(raw, hex(reader.content(HexFormat.of().parseHex(raw))));
    }

    @Test
    void countsColumnsAsTheTerminalShowsThem() {
        assertEquals(
                "Line 1, column 4: \"z\" is not a hex digit.",
                assertThrows(InputException.class, () -> reader.text("\033[31m00\033[0m zz"))
                        .getMessage());
    }

    private static String hex(GivenBytes given) {
        return HexFormat.of().formatHex(given.bytes());
    }
}
