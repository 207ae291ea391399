package dev.wirecord.serde;

import static dev.wirecord.serde.FallbackFormat.JSON;
import static dev.wirecord.serde.FallbackFormat.SCHEMA_REGISTRY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;

/** The previous deserializer of a topic. The framing is that of Confluent's {@code SchemaId}. */
public class FallbackTest {

    @KafkaEvent(byName = false)
    record Note(String text) {}

    @KafkaEvent(byName = false, versions = "1-2304")
    record Ancient(String text) {}

    /** Accepts any data, so that a wrong choice cannot hide behind its errors. */
    public static final class Previous implements Deserializer<Note> {

        private List<String> calls = new ArrayList<>();

        @Override
        @SuppressWarnings("unchecked") // The test passes this list.
        public void configure(Map<String, ?> configs, boolean isKey) {
            calls = (List<String>) configs.get("calls");
            calls.add("configure");
        }

        @Override
        public Note deserialize(String topic, byte[] data) {
            return new Note(topic + " " + HexFormat.of().formatHex(data));
        }

        @Override
        public Note deserialize(String topic, Headers headers, byte[] data) {
            headers.forEach(header -> calls.add(header.key()));
            return deserialize(topic, data);
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    private static final String GUID = "01 00112233445566778899aabbccddeeff";
    private static final byte[] WIRECORD = hex("0001 0261 00");

    private final List<String> calls = new ArrayList<>();
    private final Map<String, Object> configs = new HashMap<>(Map.of(
            "calls",
            calls,
            "wirecord.value.class",
            Note.class,
            "wirecord.value.fallback.format",
            " json ",
            "wirecord.value.fallback.deserializer",
            Previous.class.getName()));

    private static byte[] hex(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }

    private static Deserializer<Note> notes(FallbackFormat format) {
        return WirecordDeserializer.of(Note.class).withFallback(format, new Previous());
    }

    private static void assertFallsBack(Deserializer<Note> deserializer, Headers headers, byte[] data) {
        Note expected = new Previous().deserialize("t", data);
        ByteBuffer part = ByteBuffer.allocate(data.length + 2).put(1, data).slice(1, data.length);

        assertEquals(expected, deserializer.deserialize("t", headers, data));
        assertEquals(expected, deserializer.deserialize("t", headers, part));
        assertEquals(expected, deserializer.deserialize("t", headers, part.asReadOnlyBuffer()));
    }

    private static void assertFails(Class<? extends RuntimeException> type, String text, Executable call) {
        String message = assertThrows(type, call).toString();
        assertTrue(message.contains(text), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", "[1]", "\"a\"", "-1", "7", "true", "false", "null", " {}", "\r\n{}", "\t{}", "\uFEFF{}"})
    void jsonGoesToTheFallback(String json) {
        assertFallsBack(notes(JSON), new RecordHeaders(), json.getBytes(UTF_8));
        assertThrows(SerializationException.class, () -> notes(SCHEMA_REGISTRY).deserialize("t", json.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"00 00000001", "00 00000007 0261", "00 000186a1 00", "00 00ffffff 7b7d", GUID + "0261"})
    void registryFramingGoesToTheFallback(String data) {
        assertFallsBack(notes(SCHEMA_REGISTRY), new RecordHeaders(), hex(data));
        assertThrows(SerializationException.class, () -> notes(JSON).deserialize("t", hex(data)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "00", "0000", "0001", "0001 0561", "0001 0261 00 00", "0002 0261 00", "ff01 0261 00"})
    void aCorruptOrNewerValueStaysAnError(String data) {
        for (FallbackFormat format : FallbackFormat.values()) {
            assertThrows(SerializationException.class, () -> notes(format).deserialize("t", hex(data)));
            assertEquals(new Note("a"), notes(format).deserialize("t", WIRECORD));
            assertNull(notes(format).deserialize("t", (byte[]) null));
        }
    }

    @Test
    void aSchemaIdHeaderDecidesUnlessTheValueCouldBeOurs() {
        Headers headers = new RecordHeaders().add("__value_schema_id", hex(GUID));

        for (String avro : List.of("0261", "", "00", "0000")) {
            assertFallsBack(notes(SCHEMA_REGISTRY), headers, hex(avro));
        }
        for (String ours : List.of("0001 0261 00", "0002 0261 00")) {
            assertFails(
                    SerializationException.class,
                    "its format is ambiguous",
                    () -> notes(SCHEMA_REGISTRY).deserialize("t", headers, hex(ours)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"apicurio.value.globalId", "apicurio.value.contentId", "apicurio.value.artifactId"})
    void anApicurioHeaderDecidesUnlessTheValueStartsLikeOurs(String name) {
        Headers headers = new RecordHeaders().add(name, hex("0000000000000005"));

        // The first is the Avro that Apicurio 2.6.13 writes for ("17", 2).
        for (String avro : List.of("04313704", "", "00", "0000", "00 00000007 0261")) {
            assertFallsBack(notes(SCHEMA_REGISTRY), headers, hex(avro));
        }
        assertEquals(new Note("a"), notes(SCHEMA_REGISTRY).deserialize("t", headers, WIRECORD));
        for (FallbackFormat format : FallbackFormat.values()) {
            assertFails(
                    SerializationException.class,
                    name,
                    () -> notes(format).deserialize("t", headers, hex("0002 0261 00")));
        }
    }

    @Test
    void rejectsARecordThatStartsLikeTheFormat() {
        assertFails(
                IllegalArgumentException.class,
                "version 0 of Order starts with the same bytes as SCHEMA_REGISTRY data",
                () -> WirecordDeserializer.of(Order.class).withFallback(SCHEMA_REGISTRY, (topic, data) -> null));
        // 2304 starts with a tab.
        assertFails(
                IllegalArgumentException.class,
                "version 2304 of Ancient",
                () -> WirecordDeserializer.of(Ancient.class).withFallback(JSON, (topic, data) -> null));

        configs.put("wirecord.value.topics", "orders:" + Order.class.getName());
        new WirecordDeserializer<>().configure(configs, false);
        configs.put("wirecord.value.fallback.format", "schema-registry");
        assertFails(
                ConfigException.class,
                "version 0 of Order",
                () -> new WirecordDeserializer<>().configure(configs, false));
    }

    @Test
    void theFallbackIsConfiguredGetsHeadersAndIsClosed() {
        configs.put("wirecord.value.version", "1+");
        WirecordSerde<Note> serde = new WirecordSerde<>();
        Deserializer<Note> inCode = notes(JSON);
        Headers headers = new RecordHeaders().add("__TypeId__", new byte[0]);

        serde.configure(configs, false);
        assertEquals(new Note("t 7b7d"), serde.deserializer().deserialize("t", headers, hex("7b7d")));
        serde.close();
        inCode.configure(configs, false);
        assertEquals(new Note("t 7b7d"), inCode.deserialize("t", headers, hex("7b7d")));
        assertEquals(new Note("t 7b7d"), inCode.deserialize("t", hex("7b7d")));
        inCode.close();

        assertEquals(List.of("configure", "__TypeId__", "close", "configure", "__TypeId__", "close"), calls);
    }

    @Test
    void keysHaveNoFallbackFromConfigs() {
        configs.put("wirecord.key.class", Note.class);
        Deserializer<Note> keys = new WirecordDeserializer<>();
        keys.configure(configs, true);

        assertFails(SerializationException.class, "the data is JSON", () -> keys.deserialize("t", hex("7b7d")));
    }

    @Test
    void theResultMustBeTheTopicsRecord() {
        configs.put("wirecord.value.fallback.deserializer", StringDeserializer.class);
        Deserializer<Note> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs, false);

        assertFails(
                SerializationException.class,
                "must return " + Note.class.getName() + ", but returned java.lang.String",
                () -> deserializer.deserialize("t", hex("7b7d")));
    }

    @Test
    void aConverterMakesTheRecord() {
        WirecordDeserializer<Note> notes = WirecordDeserializer.of(Note.class);

        assertEquals(
                new Note("{}"),
                notes.withFallback(JSON, new StringDeserializer(), Note::new).deserialize("t", hex("7b7d")));
        assertFails(
                SerializationException.class,
                "topic t: java.lang.StringIndexOutOfBoundsException",
                () -> notes.withFallback(JSON, new StringDeserializer(), text -> new Note(text.substring(3)))
                        .deserialize("t", hex("7b7d")));
        // A null would be a tombstone.
        assertFails(
                SerializationException.class,
                "but returned null",
                () -> notes.withFallback(JSON, new StringDeserializer(), text -> null)
                        .deserialize("t", hex("7b7d")));
    }

    @Test
    void aRegistryOutageKeepsItsException() {
        TimeoutException outage = new TimeoutException();
        Deserializer<Note> deserializer = WirecordDeserializer.of(Note.class)
                .withFallback(SCHEMA_REGISTRY, (topic, data) -> {
                    throw outage;
                });

        assertSame(
                outage, assertThrows(TimeoutException.class, () -> deserializer.deserialize("t", hex("0000000001"))));
    }

    @ParameterizedTest
    @CsvSource({
        "format, , set it to json or schema-registry",
        "format, avro, must be json or schema-registry",
        "deserializer, , the class name of the previous deserializer",
        "deserializer, shop.Missing, shop.Missing",
        "deserializer, java.lang.String, must be a Deserializer",
        "deserializer, dev.wirecord.serde.WirecordDeserializer, leads back to WirecordDeserializer"
    })
    void namesTheInvalidConfig(String name, String value, String reason) {
        configs.put("wirecord.value.fallback." + name, value);
        Executable configure = () -> new WirecordDeserializer<>().configure(configs, false);

        assertFails(ConfigException.class, "wirecord.value.fallback." + name, configure);
        assertFails(ConfigException.class, reason, configure);
    }

    @Test
    void springsWrapperIsNotThePreviousDeserializer() {
        configs.put("wirecord.value.fallback.deserializer", ErrorHandlingDeserializer.class);
        configs.put(ErrorHandlingDeserializer.VALUE_DESERIALIZER_CLASS, WirecordDeserializer.class);

        assertFails(
                ConfigException.class,
                "not to a wrapper",
                () -> new ErrorHandlingDeserializer<>().configure(configs, false));
    }
}
