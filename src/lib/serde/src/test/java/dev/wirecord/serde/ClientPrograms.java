package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/** Programs that use the serde with the Kafka release of their class loader. */
public final class ClientPrograms {

    private static final CustomerKey KEY = new CustomerKey((short) 1, 7);

    private final String bootstrapServers;
    private final String release;
    private final Path stateDirectory;

    public ClientPrograms(String bootstrapServers, String release, Path stateDirectory) {
        this.bootstrapServers = bootstrapServers;
        this.release = release;
        this.stateDirectory = stateDirectory;
    }

    public void produceAndConsume() throws Exception {
        String topic = "orders-" + release;
        Map<String, Object> configs = manualConfigs();
        try (Producer<CustomerKey, Order> producer = new KafkaProducer<>(configs);
                Consumer<CustomerKey, Order> consumer = new KafkaConsumer<>(configs)) {
            Topics.send(producer, topic, KEY, order(3));
            Topics.send(producer, topic, KEY, null);
            assertThrows(
                    SerializationException.class,
                    () -> Topics.send(producer, topic, KEY, new Order(null, 0, Optional.empty())));

            List<ConsumerRecord<CustomerKey, Order>> records = Topics.read(consumer, topic, 0, 2);

            assertEquals(KEY, records.get(0).key());
            assertEquals(order(3), records.get(0).value());
            assertNull(records.get(1).value());
            assertEquals(ConsumerRecord.NULL_SIZE, records.get(1).serializedValueSize());
        }
    }

    public void skipAForeignRecord() throws Exception {
        EventProgram.skipAForeignRecord(bootstrapServers, "mixed-" + release);
    }

    /** Sums in a state store that is written in version 0, then restored from its changelog and written in version 1. */
    public void restoreAStateStore() throws Exception {
        String topic = "streams-" + release;
        Map<String, Object> configs = manualConfigs();
        try (Producer<CustomerKey, Order> producer = new KafkaProducer<>(configs);
                var consumer = new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            for (int version = 0; version <= 1; version++) {
                Topics.send(producer, topic, KEY, order(5));
                KafkaStreams streams = totals(topic, version);
                try {
                    streams.start();
                    byte[] total = Topics.read(consumer, topic + "-out", version, 1)
                            .get(0)
                            .value();
                    byte[] logged = Topics.read(consumer, topic + "-totals-changelog", version, 1)
                            .get(0)
                            .value();

                    assertEquals(order(5 * (version + 1)), OrderCodec.INSTANCE.decodeWithVersion(total));
                    assertEquals(version, ByteBuffer.wrap(logged).getShort());
                    assertArrayEquals(total, logged);
                } finally {
                    streams.close(Topics.TIMEOUT);
                }
            }
        }
    }

    private KafkaStreams totals(String topic, int version) throws IOException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<CustomerKey, Order>stream(topic)
                .groupByKey()
                .reduce(
                        (a, b) -> order(a.quantity() + b.quantity()),
                        Materialized.<CustomerKey, Order>as(Stores.inMemoryKeyValueStore("totals"))
                                .withValueSerde(WirecordSerde.of(Order.class, version))
                                .withCachingDisabled())
                .toStream()
                .to(topic + "-out");
        Map<String, Object> configs = manualConfigs();
        configs.put("application.id", topic);
        configs.put("state.dir", stateDirectory.toString());
        // A static member rejoins without waiting for the session timeout of its predecessor.
        configs.put("group.instance.id", "only");
        return new KafkaStreams(builder.build(), new StreamsConfig(configs));
    }

    private Map<String, Object> manualConfigs() throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(
                Manual.PAGE.blocks("properties").get(0).replace("com.example.", "dev.wirecord.serde.")));
        Map<String, Object> configs =
                new HashMap<>(Map.of("bootstrap.servers", bootstrapServers, "fetch.max.wait.ms", 50));
        // Unlike the manual's events, these messages have no default range.
        properties.putAll(Map.of("wirecord.key.version", "0+", "wirecord.value.version", "0+"));
        properties.forEach((name, value) -> configs.put((String) name, value));
        return configs;
    }

    private static Order order(int quantity) {
        return new Order("tea", quantity, Optional.empty());
    }
}
