package dev.wirecord.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.json.internal.ConsoleLines;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Bytes without a schema: a string if they are UTF-8, and otherwise base64. */
final class TextFormat extends Format {

    /** Decodes UTF-8; returns empty if the bytes are invalid. */
    private static Optional<String> decode(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    @Override
    String printContent(byte[] bytes) {
        return decode(bytes).map(ConsoleLines::quote).orElseGet(() -> "{" + base64Member(bytes) + "}");
    }

    @Override
    byte[] parseContent(JsonNode json) {
        if (!json.isTextual()) {
            throw new IllegalArgumentException(
                    "without a schema file, expected a string, null or an object with " + ConsoleLines.BASE64);
        }
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(json.textValue())) {
            throw new IllegalArgumentException("the string has an unpaired surrogate");
        }
        return json.textValue().getBytes(StandardCharsets.UTF_8);
    }
}
