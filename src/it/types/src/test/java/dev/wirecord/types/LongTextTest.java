package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.type.LongText;
import org.junit.jupiter.api.Test;

class LongTextTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Article(@KafkaField(adapter = LongText.class) String body) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Headline(String text) {}

    @Test
    void textIsUtf8Bytes() {
        assertBytes("00000006 61 c3a4 efbfbd", new Article("a\u00e4\ufffd"), 0);
        assertBytes("00009c40" + "61".repeat(40_000), new Article("a".repeat(40_000)), 0);
    }

    @Test
    void theErrorForALongStringNamesTheAdapter() {
        String message = invalid(new Headline("a".repeat(40_000)), 0).getMessage();
        assertTrue(message.contains("text: ") && message.contains("adapter = LongText.class"), message);
    }

    @Test
    void invalidUtf8IsMalformed() {
        MalformedMessageException error = malformed(Article.class, 0, "00000002 61 c3");
        assertEquals("body", error.fieldPath().orElseThrow());
        assertEquals("invalid UTF-8 in a text of 2 bytes", error.reason());
    }
}
