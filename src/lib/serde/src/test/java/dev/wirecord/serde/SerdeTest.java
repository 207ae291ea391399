package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SerdeTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Attachment(ByteBuffer content, TaggedFields unknown) {}

    private static final Order TEA = new Order("tea", 3, Optional.of("hot"));

    private static final Map<String, ?> CONFIGS =
            Map.of("wirecord.value.class", Order.class, "wirecord.value.version", "0+");

    private final Serde<Order> serde = WirecordSerde.of(Order.class, 1);

    @Test
    void writesTheGivenVersionAndReadsAll() {
        Order plain = new Order("tea", 3, Optional.empty());
        byte[] v0 = hex("0000 04746561 00000003 00");
        byte[] v1 = hex("0001 04746561 00000003 04686f74 00");

        assertArrayEquals(v0, WirecordSerializer.of(Order.class, 0).serialize("orders", plain));
        assertArrayEquals(v1, serde.serializer().serialize("orders", TEA));
        assertEquals(plain, serde.deserializer().deserialize("orders", v0));
        assertEquals(
                TEA, WirecordSerde.of(OrderCodec.INSTANCE, 0).deserializer().deserialize("orders", v1));
    }

    @Test
    void nullStaysNull() {
        assertNull(serde.serializer().serialize("orders", null));
        assertNull(serde.deserializer().deserialize("orders", null));
        assertNull(serde.deserializer().deserialize("orders", new RecordHeaders(), (ByteBuffer) null));
    }

    @Test
    void decodedValuesDoNotAliasTheInput() {
        String encoded = "0000 03cafe 01 05 02beef";
        Serde<Attachment> attachments = WirecordSerde.of(Attachment.class, 0);
        byte[] array = hex(encoded);
        byte[] fetched = hex("77" + encoded + "77");
        ByteBuffer slice = ByteBuffer.wrap(fetched, 1, array.length);
        List<Attachment> decoded = List.of(
                attachments.deserializer().deserialize("t", array),
                attachments.deserializer().deserialize("t", new RecordHeaders(), array),
                attachments.deserializer().deserialize("t", new RecordHeaders(), slice),
                attachments.deserializer().deserialize("t", new RecordHeaders(), slice.asReadOnlyBuffer()));

        Arrays.fill(array, (byte) 0);
        Arrays.fill(fetched, (byte) 0);

        assertEquals(1, slice.position());
        decoded.forEach(value ->
                assertArrayEquals(hex(encoded), attachments.serializer().serialize("t", value)));
    }

    @Test
    void stringsHaveAtMost32767Bytes() {
        Order longest = new Order("é".repeat(16_383) + "x", 1, Optional.empty());
        Order tooLong = new Order("é".repeat(16_384), 1, Optional.empty());

        assertEquals(
                longest,
                serde.deserializer().deserialize("orders", serde.serializer().serialize("orders", longest)));
        fails(
                InvalidValueException.class,
                () -> serde.serializer().serialize("orders", tooLong),
                "item",
                "32768",
                "32767");
    }

    @Test
    void writeFailuresHaveTopicAndCause() {
        Serializer<Object> untyped = new WirecordSerializer<>();
        fails(IllegalStateException.class, () -> untyped.serialize("orders", TEA), "configure");

        untyped.configure(Map.of("wirecord.value.class", Order.class, "wirecord.value.version", 0), false);
        fails(UnsupportedVersionException.class, () -> untyped.serialize("orders", TEA), "Order v0", "note");
        fails(
                InvalidValueException.class,
                () -> untyped.serialize("orders", new Order(null, 1, Optional.empty())),
                "item");
    }

    @Test
    void aWrongClassIsAClassCastException() {
        for (Serializer<Object> serializer : List.of(standalone(), configuredSerde(), untyped(serde.serializer()))) {
            ClassCastException error =
                    assertThrows(ClassCastException.class, () -> serializer.serialize("orders", "tea"));

            assertEquals(
                    "Failed to serialize data for topic orders: expected dev.wirecord.serde.Order, but was java.lang.String",
                    error.getMessage());
        }
    }

    @Test
    void aStandaloneSerializerFromConfigsPassesBytesThrough() {
        Serializer<Object> keys = new WirecordSerializer<>();
        keys.configure(Map.of("wirecord.key.class", CustomerKey.class, "wirecord.key.version", 0), true);

        for (Serializer<Object> serializer : List.of(standalone(), keys)) {
            assertArrayEquals(hex("0007 01"), serializer.serialize("orders-dlt", hex("0007 01")));
            assertArrayEquals(hex(""), serializer.serialize("orders-dlt", new RecordHeaders(), hex("")));
        }
    }

    @Test
    void otherSerializersRejectBytes() {
        for (Serializer<Object> serializer : List.of(
                configuredSerde(),
                untyped(serde.serializer()),
                untyped(WirecordSerializer.of(Order.class, 1)),
                untyped(WirecordSerializer.of(Order.class, "0+")))) {
            ClassCastException error =
                    assertThrows(ClassCastException.class, () -> serializer.serialize("orders", hex("0007 01")));

            assertTrue(
                    error.getMessage()
                            .endsWith(
                                    "but was byte[]. Only a WirecordSerializer that is created from configs, outside a"
                                            + " serde, passes byte[] through"),
                    error::getMessage);
        }
    }

    @Test
    void readFailuresHaveTopicAndCause() {
        List<String> messages = List.of(
                fails(
                        IllegalStateException.class,
                        () -> new WirecordDeserializer<>().deserialize("orders", hex("7b7d")),
                        "configure"),
                fails(MalformedMessageException.class, read(hex("")), "version prefix"),
                fails(MalformedMessageException.class, read(hex("0001 04746561 0000")), "quantity"),
                fails(MalformedMessageException.class, read(hex("0001 01 00000003 00 00 00")), "trailing bytes"),
                fails(UnsupportedVersionException.class, read(hex("0002 01 00000003 00")), "version 2", "versions 0-1"),
                // Starts like a schema id, but is a well-formed key that the constructor rejects.
                fails(
                        IllegalArgumentException.class,
                        () -> WirecordDeserializer.of(CustomerKey.class)
                                .deserialize("orders", hex("0000 0001 ffffffff")),
                        "but was -1"));

        messages.forEach(message -> assertFalse(message.contains("Likely cause"), message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"item\":\"secret é\"}",
                "[1]",
                "\r\n\t {}",
                "\uFEFF{}",
                "\"secret\"",
                "7",
                "null",
                "secret",
                "größe"
            })
    void namesJsonAsTheLikelyCause(String json) {
        String message = fails(
                KafkaCodecException.class,
                read(new StringSerializer().serialize("orders", json)),
                "Likely cause",
                "JSON");

        assertFalse(message.contains("secret"), message);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 100_001})
    void namesSchemaRegistryAsTheLikelyCause(int id) {
        // Magic byte, schema id, and ("tea", 3) in Avro.
        byte[] data = hex("00 %08x 06746561 06".formatted(id));

        fails(MalformedMessageException.class, read(data), "Likely cause", "Schema Registry", "schema id " + id + ")");
    }

    @Test
    void recognizesASchemaIdInAHeader() {
        Headers headers = new RecordHeaders().add("__value_schema_id", hex("01" + "ab".repeat(16)));

        fails(
                UnsupportedVersionException.class,
                () -> serde.deserializer().deserialize("orders", headers, hex("06746561 06")),
                "Schema Registry",
                "__value_schema_id");
    }

    @Test
    void changedDataIsDecodedOrASerializationException() {
        Random random = new Random(1);
        byte[] valid = serde.serializer().serialize("orders", TEA);
        for (int i = 0; i < 5_000; i++) {
            byte[] data = Arrays.copyOf(valid, 1 + random.nextInt(valid.length + 2));
            data[random.nextInt(data.length)] = (byte) random.nextInt();
            try {
                assertInstanceOf(Order.class, serde.deserializer().deserialize("orders", data));
            } catch (SerializationException e) {
                assertInstanceOf(
                        KafkaCodecException.class, e.getCause(), HexFormat.of().formatHex(data));
            }
        }
    }

    private static Serializer<Object> standalone() {
        Serializer<Object> serializer = new WirecordSerializer<>();
        serializer.configure(CONFIGS, false);
        return serializer;
    }

    private static Serializer<Object> configuredSerde() {
        Serde<Object> configured = new WirecordSerde<>();
        configured.configure(CONFIGS, false);
        return configured.serializer();
    }

    @SuppressWarnings("unchecked") // As frameworks call a serializer.
    private static Serializer<Object> untyped(Serializer<?> serializer) {
        return (Serializer<Object>) serializer;
    }

    private Executable read(byte[] data) {
        return () -> serde.deserializer().deserialize("orders", data);
    }

    private static String fails(Class<? extends Exception> cause, Executable call, String... parts) {
        SerializationException error = assertThrows(SerializationException.class, call);
        assertInstanceOf(cause, error.getCause());
        assertTrue(error.getMessage().contains("topic orders: "), error::getMessage);
        assertTrue(Stream.of(parts).allMatch(error.getMessage()::contains), error::getMessage);
        return error.getMessage();
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}
