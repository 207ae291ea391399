package dev.wirecord.explorer.json;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSignTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"topics\": null}",
                "{",
                "{topics: []}",
                "\n  {}",
                "[{\"topics\": null}]",
                "[ ]",
                "// a comment\n{}",
                "```json\n{}\n```"
            })
    void json(String text) {
        assertTrue(JsonSign.isIn(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{0x00, 0x0c}",
                "{00 0c}",
                "[[00 0c]]",
                "[0, 0, 0, 14]",
                "[2026-12-23 16:02:11,250] INFO [Broker id=1] Started",
                "[main] DEBUG org.apache.kafka.clients.NetworkClient",
                "topics: null"
            })
    void otherTexts(String text) {
        assertFalse(JsonSign.isIn(text));
    }
}
