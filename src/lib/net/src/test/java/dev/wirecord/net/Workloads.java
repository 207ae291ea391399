package dev.wirecord.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Real clients with short backoffs, and what each kind does with the topic "orders". Any exception of a client fails it. */
final class Workloads {

    static final Duration POLL = Duration.ofMillis(50);
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** A part of a test that runs beside others. */
    @FunctionalInterface
    interface Scenario {
        void run() throws Exception;
    }

    private Workloads() {}

    /** Runs scenarios at the same time, because they mostly wait. */
    static void runAll(Map<String, Scenario> scenarios) throws Exception {
        List<Runnable> tasks = new ArrayList<>();
        scenarios.forEach((name, scenario) -> tasks.add(() -> {
            try {
                scenario.run();
            } catch (Exception | AssertionError e) {
                throw new AssertionError(name + ": " + e, e);
            }
        }));
        Concurrently.run(tasks);
    }

    static MockBrokerBuilder mock() {
        return MockBroker.builder()
                .config("group.consumer.min.heartbeat.interval.ms", "100")
                .config("group.share.min.heartbeat.interval.ms", "100")
                .config("group.consumer.heartbeat.interval.ms", "100")
                .config("group.share.heartbeat.interval.ms", "100");
    }

    private static Map<String, Object> config(MockBroker kafka, Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(Map.of(
                "bootstrap.servers", kafka.address(),
                "enable.metrics.push", false,
                "reconnect.backoff.max.ms", 100,
                "retry.backoff.ms", 50,
                "retry.backoff.max.ms", 100));
        config.putAll(more);
        return config;
    }

    static KafkaProducer<String, String> producer(MockBroker kafka, Map<String, Object> more) {
        return new KafkaProducer<>(config(kafka, more), new StringSerializer(), new StringSerializer());
    }

    static KafkaConsumer<String, String> consumer(MockBroker kafka, String protocol) {
        return consumer(kafka, protocol, "");
    }

    static KafkaConsumer<String, String> consumer(MockBroker kafka, String protocol, String clientId) {
        Map<String, Object> config = config(
                kafka,
                Map.of(
                        "group.id",
                        "g",
                        "group.protocol",
                        protocol,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        false,
                        "fetch.max.wait.ms",
                        100));
        config.put("client.id", clientId);
        if (protocol.equals("classic")) {
            config.put("heartbeat.interval.ms", 100);
        }
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    static KafkaShareConsumer<String, String> shareConsumer(MockBroker kafka) {
        return new KafkaShareConsumer<>(
                config(kafka, Map.of("group.id", "g", "fetch.max.wait.ms", 100)),
                new StringDeserializer(),
                new StringDeserializer());
    }

    static void produce(MockBroker kafka) throws Exception {
        try (var producer = producer(kafka, Map.of())) {
            producer.send(new ProducerRecord<>("orders", "tea")).get(60, SECONDS);
        }
        assertEquals(1, kafka.topic("orders").records().size());
    }

    @SuppressWarnings("removal") // a consumer for its metadata would only take time
    static void transact(MockBroker kafka) throws Exception {
        try (var producer = producer(kafka, Map.of("transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "tea")).get(60, SECONDS);
            producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), new ConsumerGroupMetadata("g"));
            producer.commitTransaction();
        }
        assertEquals(1, kafka.topic("orders").records().size());
    }

    /** Reads and commits a record, and polls on until a condition holds. */
    static void consume(MockBroker kafka, String protocol, Await.Condition isDone) throws Exception {
        kafka.topic("orders").add("tea");
        try (var consumer = consumer(kafka, protocol)) {
            consumer.subscribe(List.of("orders"));
            assertEquals("tea", Await.records(consumer, 1).get(0).value());
            consumer.commitSync();
            assertEquals(
                    Set.of(1L),
                    Set.copyOf(consumer.committed(Set.of(ORDERS)).values().stream()
                            .map(OffsetAndMetadata::offset)
                            .toList()));
            Await.until("the end of the scenario", () -> {
                consumer.poll(POLL);
                return isDone.holds();
            });
        }
    }

    /** Reads until an acknowledgement succeeds. */
    static void consumeShared(MockBroker kafka) throws Exception {
        try (var consumer = shareConsumer(kafka)) {
            consumer.subscribe(List.of("orders"));
            Await.until("an acknowledged record", () -> {
                kafka.topic("orders").add("job");
                return !consumer.poll(POLL).isEmpty()
                        && consumer.commitSync().values().stream().anyMatch(error -> error.isEmpty());
            });
        }
    }

    static void administer(MockBroker kafka) throws Exception {
        try (Admin admin = Admin.create(config(kafka, Map.of()))) {
            assertTrue(admin.describeTopics(List.of("orders"))
                    .allTopicNames()
                    .get()
                    .containsKey("orders"));
            assertEquals(
                    0,
                    admin.listOffsets(Map.of(ORDERS, OffsetSpec.latest()))
                            .partitionResult(ORDERS)
                            .get()
                            .offset());
            assertEquals(List.of(), List.copyOf(admin.listGroups().all().get()));
        }
    }
}
