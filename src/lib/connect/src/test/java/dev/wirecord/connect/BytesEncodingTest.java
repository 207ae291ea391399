package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.type.LongText;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A source's string for a bytes field needs its encoding, wherever the field is. */
class BytesEncodingTest {

    /** Valid hex and valid base64, for different bytes. */
    private static final String TEXT = "cafe";

    private static final ByteBuffer BYTES = ByteBuffer.wrap(new byte[] {(byte) 0xca, (byte) 0xfe});

    @KafkaEvent(byName = false)
    record Plain(ByteBuffer column) {}

    @KafkaEvent(byName = false)
    record Maybe(Optional<ByteBuffer> column) {}

    @KafkaEvent(byName = false)
    record Listed(List<ByteBuffer> column) {}

    @KafkaEvent(byName = false)
    record Mapped(Map<ByteBuffer, ByteBuffer> column) {}

    @KafkaValue
    record Digest(ByteBuffer value) {}

    @KafkaEvent(byName = false)
    record Wrapped(Digest column) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    @JsonTypeName("blob")
    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord") // There is no wire lock.
    static final class Blob {
        public ByteBuffer data = ByteBuffer.allocate(0);
    }

    @KafkaEvent(byName = false)
    record Text(@KafkaField(adapter = LongText.class) String column) {}

    static Stream<Arguments> places() {
        Schema inferred =
                SchemaBuilder.struct().field(TEXT, Schema.STRING_SCHEMA).build();
        return Stream.of(
                arguments(TEXT, new Plain(BYTES)),
                arguments(TEXT, new Maybe(Optional.of(BYTES))),
                arguments(List.of(TEXT), new Listed(List.of(BYTES))),
                arguments(Map.of(TEXT, TEXT), new Mapped(Map.of(BYTES, BYTES))),
                arguments(new Struct(inferred).put(TEXT, TEXT), new Mapped(Map.of(BYTES, BYTES))),
                arguments(Map.of("value", TEXT), new Wrapped(new Digest(BYTES))));
    }

    private static <T> T convert(Class<T> type, Object column, String... configs) {
        return CodecRegistry.codecOf(type)
                .decodeWithVersion(converter(type, configs).fromConnectData("t", null, Map.of("column", column)));
    }

    private static String rejection(Class<?> type, Object column, String... configs) {
        return String.valueOf(assertThrows(DataException.class, () -> convert(type, column, configs))
                .getMessage());
    }

    @ParameterizedTest
    @MethodSource("places")
    void aStringIsRejectedUntilTheConfigNamesItsEncoding(Object column, Object expected) {
        String message = rejection(expected.getClass(), column);

        assertTrue(message.contains("set the converter's config bytes.encoding to the encoding"), message);
        assertEquals(expected, convert(expected.getClass(), column, "bytes.encoding", "hex"));
    }

    @ParameterizedTest
    @CsvSource({
        "hex, CAfe, cafe",
        "base64, cafe, 71a7de",
        "base64, '+/8A\n+/8=', fbff00fbff",
        "base64url, -_8, fbff",
        "utf8, caf\u00e9, 636166c3a9",
        "hex, '', ''"
    })
    void eachEncodingHasItsBytes(String encoding, String text, String hex) {
        Plain expected = new Plain(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));

        assertEquals(expected, convert(Plain.class, text, "bytes.encoding", encoding));
        assertEquals(expected, convert(Plain.class, text, "topic.t.bytes.encoding", encoding));
    }

    @Test
    void aStringInsideJacksonsTypeWrapperNeedsItsEncodingToo() {
        Map<String, ?> row = Map.of("blob", Map.of("data", TEXT));

        assertThrows(DataException.class, () -> converter(Blob.class).fromConnectData("t", null, row));
        byte[] stored = converter(Blob.class, "bytes.encoding", "hex").fromConnectData("t", null, row);
        assertEquals(BYTES, CodecRegistry.codecOf(Blob.class).decodeWithVersion(stored).data);
    }

    @Test
    void anInvalidStringIsRejected() {
        Map.of("hex", "caf", "base64", "-_8=", "base64url", "+/8=", "utf8", "\ud83d")
                .forEach((encoding, text) -> {
                    String message = rejection(Plain.class, text, "bytes.encoding", encoding);

                    assertTrue(message.contains("column: the string is not valid " + encoding), message);
                });
    }

    @Test
    void bytesAndTextsIgnoreTheConfig() {
        assertEquals(new Plain(BYTES), convert(Plain.class, BYTES.array()));
        assertEquals(new Plain(BYTES), convert(Plain.class, BYTES, "bytes.encoding", "hex"));
        assertEquals(new Text(TEXT), convert(Text.class, TEXT));
        assertEquals(new Text(TEXT), convert(Text.class, TEXT, "bytes.encoding", "hex"));
    }
}
