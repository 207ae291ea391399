package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.type.TaggedFields;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void newReadsOld() throws Exception {
        Object read = transfer(create(old, "p1", 2, TaggedFields.EMPTY), 0, current);

        assertEquals(create(current, "p1", 2, -1, ""), read);
    }

    @Test
    void oldReadsNewTaggedFieldsAndWritesThemBack() throws Exception {
        Object read = transfer(create(current, "p1", 2, -1, "bike"), 0, old);
        Object scanned = create(old, get(read, "id"), (int) get(read, "scans") + 1, get(read, "unknown"));

        assertEquals(create(current, "p1", 3, -1, "bike"), transfer(scanned, 0, current));
    }

    @Test
    void oldSkipsNewTaggedFieldsWithoutTheComponent() throws Exception {
        Object read = transfer(create(current, "p1", 2, -1, "bike"), 0, oldWithoutTaggedFields);

        assertEquals(create(oldWithoutTaggedFields, "p1", 2), read);
    }

    @Test
    void oldRejectsTheNewVersion() throws Exception {
        Object weighed = create(current, "p1", 2, 500, "");

        String message = assertThrows(RecordDeserializationException.class, () -> transfer(weighed, 1, old))
                .getCause()
                .getMessage();

        assertTrue(message.endsWith("the data has version 1 and this reader supports versions 0"), message);
        assertEquals(weighed, transfer(weighed, 1, current));
    }

    @Test
    void keysKeepTheirBytes() throws Exception {
        assertArrayEquals(keyBytes(old, "p1", 2, TaggedFields.EMPTY), keyBytes(current, "p1", 2, -1, ""));
    }

    private static <T> byte[] keyBytes(Class<T> type, Object... components) throws Exception {
        return WirecordSerializer.of(type, 0).serialize("parcels", create(type, components));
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

    private static <T> T create(Class<T> type, Object... components) throws ReflectiveOperationException {
        return type.cast(type.getConstructors()[0].newInstance(components));
    }

    private static Object get(Object value, String component) throws ReflectiveOperationException {
        return value.getClass().getMethod(component).invoke(value);
    }

    private static Class<?> compile(Path directory, String versions, String components) throws Exception {
        Path source = Files.writeString(
                Files.createDirectory(directory).resolve("Parcel.java"), """
                package shop;

                import dev.wirecord.annotation.*;
                import dev.wirecord.type.TaggedFields;

                @KafkaMessage(type = MessageType.DATA, versions = "%s", flexible = "0+")
                public record Parcel(%s) {}
                """.formatted(versions, components));
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-processorpath",
                                System.getProperty("java.class.path"),
                                "-d",
                                directory.toString(),
                                source.toString()));
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}).loadClass("shop.Parcel");
    }
}
