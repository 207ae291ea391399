package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.type.TaggedFields;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passes values through a broker between separately compiled generations of {@code shop.Parcel}. */
class RollingUpgradeTest {

    private static Class<?> old;
    private static Class<?> oldWithoutTaggedFields;
    private static Class<?> current;

    @BeforeAll
    static void compileGenerations(@TempDir Path directory) throws Exception {
        old = compile(directory.resolve("old"), "0", "String id, int scans, TaggedFields unknown");
        oldWithoutTaggedFields = compile(directory.resolve("lossy"), "0", "String id, int scans");
        current = compile(directory.resolve("new"), "0-1", """
                String id, int scans,
                @KafkaField(versions = "1+", defaultValue = "-1") int grams,
                @KafkaField(tag = 0) String courier
                """);
    }

    @Test
    @Tag("slow")
    void newReadsOld() throws Exception {
        Object read = transfer(Generation.create(old, "p1", 2, TaggedFields.EMPTY), 0, current);

        assertEquals(Generation.create(current, "p1", 2, -1, ""), read);
    }

    @Test
    @Tag("slow")
    void oldReadsNewTaggedFieldsAndWritesThemBack() throws Exception {
        Object read = transfer(Generation.create(current, "p1", 2, -1, "bike"), 0, old);
        Object scanned = Generation.create(
                old,
                Generation.get(read, "id"),
                (int) Generation.get(read, "scans") + 1,
                Generation.get(read, "unknown"));

        assertEquals(Generation.create(current, "p1", 3, -1, "bike"), transfer(scanned, 0, current));
    }

    @Test
    @Tag("slow")
    void oldSkipsNewTaggedFieldsWithoutTheComponent() throws Exception {
        Object read = transfer(Generation.create(current, "p1", 2, -1, "bike"), 0, oldWithoutTaggedFields);

        assertEquals(Generation.create(oldWithoutTaggedFields, "p1", 2), read);
    }

    @Test
    @Tag("slow")
    void oldRejectsTheNewVersion() throws Exception {
        Object weighed = Generation.create(current, "p1", 2, 500, "");

        String message = assertThrows(RecordDeserializationException.class, () -> transfer(weighed, 1, old))
                .getCause()
                .getMessage();

        assertTrue(message.endsWith("the data has version 1 and this reader supports versions 0"), message);
        assertEquals(weighed, transfer(weighed, 1, current));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "0+"})
    void keysKeepTheirBytes(String versions) throws Exception {
        assertArrayEquals(
                keyBytes(old, "0", "p1", 2, TaggedFields.EMPTY), keyBytes(current, versions, "p1", 2, -1, ""));
    }

    private static <T> byte[] keyBytes(Class<T> type, String versions, Object... components) throws Exception {
        return WirecordSerializer.of(type, versions).serialize("parcels", Generation.create(type, components));
    }

    private static Object transfer(Object value, int version, Class<?> reader) throws Exception {
        String topic = "parcels-" + UUID.randomUUID();
        Map<String, Object> configs = Map.of(
                "bootstrap.servers",
                SharedBroker.get().bootstrapServers(),
                "fetch.max.wait.ms",
                50,
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                WirecordSerializer.class,
                "wirecord.value.class",
                value.getClass(),
                "wirecord.value.version",
                version);
        try (Producer<String, Object> producer = new KafkaProducer<>(configs);
                Consumer<String, ?> consumer =
                        new KafkaConsumer<>(configs, new StringDeserializer(), WirecordDeserializer.of(reader))) {
            Topics.send(producer, topic, null, value);
            return Topics.read(consumer, topic, 0, 1).get(0).value();
        }
    }

    private static Class<?> compile(Path directory, String versions, String components) throws Exception {
        return Generation.compile(directory, "Parcel", """
                @KafkaMessage(type = MessageType.DATA, versions = "%s", flexible = "0+")
                public record Parcel(%s) {}
                """.formatted(versions, components));
    }
}
