package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import java.util.HexFormat;

/** Encodes and decodes the messages of these tests as hex, in which spaces are ignored. */
final class Codecs {

    static final CodecRegistry REGISTRY = CodecRegistry.load();

    private Codecs() {}

    static <T> MessageCodec<T> codec(Class<T> type) {
        return REGISTRY.codec(type);
    }

    @SuppressWarnings("unchecked") // the codec is that of the message's class
    static <T> String encode(T message, int version) {
        return HexFormat.of()
                .formatHex(codec((Class<T>) message.getClass()).at(version).encode(message));
    }

    static <T> T decode(Class<T> type, int version, String hex) {
        return codec(type).at(version).decode(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    /** Checks both directions. */
    static void assertBytes(String hex, Object message, int version) {
        assertEquals(hex.replace(" ", ""), encode(message, version));
        assertEquals(message, decode(message.getClass(), version, hex));
    }

    static MalformedMessageException malformed(Class<?> type, int version, String hex) {
        return assertThrows(MalformedMessageException.class, () -> decode(type, version, hex));
    }

    static InvalidValueException invalid(Object message, int version) {
        return assertThrows(InvalidValueException.class, () -> encode(message, version));
    }
}
