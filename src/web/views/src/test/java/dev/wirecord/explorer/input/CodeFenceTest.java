package dev.wirecord.explorer.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeFenceTest {

    private static final String BYTES = "cafe00060000000700ff";

    private final InputReader reader = new InputReader(CodecRegistry.load());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "```\ncafe0006 00000007 00ff\n```",
                "\n```text\r\ncafe0006 00000007 00ff\r\n```\r\n",
                "```c\n{0xca, 0xfe, 0x00, 0x06, 0x00, 0x00, 0x00, 0x07, 0x00, 0xff}\n```",
                "~~~ console\n00000000: cafe 0006 0000 0007 00ff                 ..........\n~~~",
                "```hex\ncafe0006 00000007 00ff",
                "```cafe0006\n00000007 00ff```",
                "```cafe0006\n00000007 00ff\n```",
                "Here is what I get:\n```\ncafe0006 00000007 00ff\n```\nWhat is it?",
                "```hex\r\ncafe0006 00000007 00ff\r\n```\r\nWhat is it?",
                "I get: ```\ncafe0006 00000007 00ff\n``` Why?",
                "Here it is:\n```cafe0006 00000007 00ff```\nWhat is it?",
                "First:\n  ~~~\n  cafe0006\n  ~~~\nand then:\n```hex\n00000007 00ff\n```\nThanks",
                "`cafe0006 00000007 00ff`",
                "```\nyv4ABgAAAAcA/w==\n```",
                "```yv4ABgAA\nAAcA/w==```"
            })
    void readsTheContentFromAnArgumentAFileAndAForm(String text) {
        assertEquals(BYTES, hex(reader.text(text)));
        assertEquals(BYTES, hex(reader.content(text.getBytes(UTF_8))));
        assertEquals(BYTES, hex(reader.unlessJson(text).orElseThrow()));
    }

    @Test
    void backticksInTheTextColumnOfADumpAreData() {
        String dump = "00000000: 6060 60                                  ```\n";

        assertEquals("606060", hex(reader.text(dump)));
        assertEquals("606060", hex(reader.text("See:\n```\n" + dump + "```\nThanks")));
    }

    @Test
    void fencedJsonIsStillJson() {
        assertEquals(Optional.empty(), reader.unlessJson("```json\n{\"groupId\": \"g\"}\n```"));
    }

    @Test
    void anErrorNamesTheLineOfTheOriginalText() {
        assertEquals(
                "Line 3, column 4: \"z\" is not a hex digit.",
                assertThrows(InputException.class, () -> reader.text("```hex\n00 00\n00 zz\n```"))
                        .getMessage());
    }

    private static String hex(GivenBytes given) {
        return HexFormat.of().formatHex(given.bytes());
    }
}
