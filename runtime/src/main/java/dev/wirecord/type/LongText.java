package dev.wirecord.type;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * The adapter for text that can exceed 32,767 bytes, the limit of a Kafka string. With
 * {@code @KafkaField(adapter = LongText.class)}, a {@code String} is encoded as UTF-8 bytes, and is still text in JSON.
 */
public final class LongText {

    private LongText() {}

    /** Encodes text as UTF-8. An unpaired surrogate becomes a question mark, as in a Kafka string. */
    public static ByteBuffer toWire(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Decodes the remaining bytes, without moving the position.
     *
     * @throws IllegalArgumentException if they are not valid UTF-8
     */
    public static String fromWire(ByteBuffer bytes) {
        byte[] utf8 = new byte[bytes.remaining()];
        bytes.get(bytes.position(), utf8);
        String text = new String(utf8, StandardCharsets.UTF_8);
        // The constructor is faster than a decoder, but replaces malformed input with U+FFFD.
        if (text.indexOf(0xfffd) >= 0) {
            try {
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8));
            } catch (CharacterCodingException e) {
                throw new IllegalArgumentException("invalid UTF-8 in a text of " + utf8.length + " bytes", e);
            }
        }
        return text;
    }
}
