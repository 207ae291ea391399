package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.net.filter.RecordRejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Kafka's clients behind a record filter that stores the values of the topics "sealed-*" with a prefix. */
@Tag("slow")
class RecordFilterClientsTest {

    private static final int LIMIT = 100_000;
    private static final Duration POLL = Duration.ofMillis(50);

    private static final RecordMapper SEAL = (topic, record, context) -> {
        String value = UTF_8.decode(record.value()).toString();
        if (value.startsWith("bad")) {
            throw new RecordRejectedException(value + " is not allowed in " + topic);
        }
        return record.withValue(UTF_8.encode("#" + value + (value.startsWith("grow") ? " ".repeat(600) : "")));
    };

    private static final RecordMapper UNSEAL = (topic, record, context) -> {
        String value = UTF_8.decode(record.value()).toString();
        if (!value.startsWith("#")) {
            throw new IllegalStateException("unknown key");
        }
        return record.withValue(UTF_8.encode(value.substring(1).strip()));
    };

    @AutoClose
    private final MockBroker kafka = MockBroker.start();

    private final String broker = kafka.address();

    @AutoClose
    private final KafkaProxy gateway = KafkaProxy.builder(broker)
            .filter(Filter.records(topic -> topic.startsWith("sealed-"), SEAL, UNSEAL)
                    .withMaxUncompressedBytes(LIMIT))
            .start();

    @AutoClose
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", broker));

    @Test
    void clientsLearnOfFailuresAndGetEverythingElse() throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            long start = System.nanoTime();
            runScenarios();

            // One a minute each for Fetch and ShareFetch, although every retry fails again.
            long minutes = Duration.ofNanos(System.nanoTime() - start).toMinutes() + 1;
            int warnings = log.containing("IllegalStateException: unknown key").size();
            assertTrue(warnings >= 2 && warnings <= 2 * minutes, warnings + " warnings");
        }
    }

    private void runScenarios() throws Exception {
        Concurrently.run(Stream.<Executable>of(
                        this::idempotentProducerContinuesAfterRejection,
                        this::transactionIsAbortedAfterRejection,
                        this::producerSplitsBatchesThatBecomeTooLarge,
                        () -> consumerStopsAtUnreadableRecord("classic"),
                        () -> consumerStopsAtUnreadableRecord("consumer"),
                        this::consumerReadsBacklogAboveTheLimit,
                        this::shareConsumerGetsAllButTheUnreadableRecord,
                        this::shareConsumerReadsBacklogAboveTheLimit)
                .<Runnable>map(scenario -> () -> assertDoesNotThrow(scenario))
                .toList());
    }

    private void idempotentProducerContinuesAfterRejection() throws Exception {
        String topic = create("sealed-idempotent", 2, Map.of());
        try (KafkaProducer<String, String> producer = producer(gateway.address(), "compression.type", "lz4")) {
            send(producer, topic, 0, "first");
            Future<RecordMetadata> neighbor = producer.send(new ProducerRecord<>(topic, 0, null, "neighbor"));
            Future<RecordMetadata> bad = producer.send(new ProducerRecord<>(topic, 0, null, "bad one"));
            send(producer, topic, 1, "other partition");

            assertEquals(
                    "bad one is not allowed in sealed-idempotent",
                    assertInstanceOf(InvalidRecordException.class, failure(bad)).getMessage());
            assertEquals(KafkaException.class, failure(neighbor).getClass());
            send(producer, topic, 0, "last");
        }
        assertEquals(List.of("#first", "#last"), read(broker, topic, 0, 2));
        assertEquals(List.of("other partition"), read(gateway.address(), topic, 1, 1));
    }

    private void transactionIsAbortedAfterRejection() throws Exception {
        String topic = create("sealed-transactional", 1, Map.of());
        try (KafkaProducer<String, String> direct = producer(broker, "transactional.id", "direct");
                KafkaProducer<String, String> producer = producer(gateway.address(), "transactional.id", "filtered")) {
            direct.initTransactions();
            direct.beginTransaction();
            send(direct, topic, 0, "unreadable, but aborted");
            direct.abortTransaction();

            producer.initTransactions();
            producer.beginTransaction();
            send(producer, topic, 0, "aborted");
            assertThrows(ExecutionException.class, () -> send(producer, topic, 0, "bad"));
            assertThrows(KafkaException.class, producer::commitTransaction);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, topic, 0, "committed");
            producer.commitTransaction();
        }
        assertEquals(List.of("committed"), read(gateway.address(), topic, 0, 1));
    }

    private void producerSplitsBatchesThatBecomeTooLarge() throws Exception {
        String small = create("sealed-small", 1, Map.of("max.message.bytes", "2000"));
        String large = create("sealed-large", 1, Map.of());
        List<String> growing = values("grow", 6, 0);
        try (KafkaProducer<String, String> producer = producer(gateway.address(), "batch.size", 1000)) {
            send(producer, small, 0, growing.toArray(String[]::new));

            ExecutionException tooLarge =
                    assertThrows(ExecutionException.class, () -> send(producer, large, 0, "x".repeat(LIMIT)));
            assertEquals(
                    "the uncompressed batch exceeds the record filter's limit of 100000 bytes",
                    assertInstanceOf(RecordTooLargeException.class, tooLarge.getCause())
                            .getMessage());
        }
        assertEquals(growing, read(gateway.address(), small, 0, 6));
    }

    private void consumerStopsAtUnreadableRecord(String protocol) throws Exception {
        String topic = create("sealed-" + protocol, 2, Map.of());
        List<String> seen = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(broker, "compression.type", "snappy");
                KafkaConsumer<String, String> consumer =
                        consumer(gateway.address(), "group.id", topic, "group.protocol", protocol)) {
            send(producer, topic, 0, "#before", "unreadable", "#after");
            consumer.subscribe(List.of(topic));
            Await.until("three errors", () -> poll(() -> consumer.poll(POLL), seen, errors) && errors.size() >= 3);
            assertEquals(List.of("before"), seen);
            assertEquals(
                    "Encountered corrupt message when fetching offset 1 for topic-partition " + topic + "-0",
                    errors.get(0));

            send(producer, topic, 1, "#healthy");
            Await.until(
                    "the healthy partition", () -> poll(() -> consumer.poll(POLL), seen, errors) && seen.size() > 1);
            consumer.seek(new TopicPartition(topic, 0), 2);
            Await.until("the next record", () -> poll(() -> consumer.poll(POLL), seen, errors) && seen.size() > 2);
        }
        assertEquals(List.of("before", "healthy", "after"), seen);
    }

    private void consumerReadsBacklogAboveTheLimit() throws Exception {
        String topic = create("sealed-backlog", 1, Map.of());
        List<String> values = storeBacklog(topic);

        assertEquals(values, read(gateway.address(), topic, 0, values.size()));
    }

    private void shareConsumerGetsAllButTheUnreadableRecord() throws Exception {
        String topic = create("sealed-queue", 1, Map.of());
        // More than the 2,000 offsets that a broker lets a group advance beyond a locked record.
        List<String> values = values("", 2500, 0);
        List<String> seen = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(broker, "batch.size", 2000);
                KafkaShareConsumer<String, String> consumer = shareConsumer(topic)) {
            List<String> stored =
                    new ArrayList<>(values.stream().map("#"::concat).toList());
            stored.add(5, "unreadable");
            send(producer, topic, 0, stored.toArray(String[]::new));
            Await.until(
                    "all readable records",
                    () -> poll(() -> consumer.poll(POLL), seen, errors) && seen.size() >= values.size());
        }
        assertEquals(values, seen.stream().sorted().toList());
        assertFalse(errors.isEmpty());
        assertTrue(
                errors.get(0).endsWith("corrupt message when fetching topic-partition sealed-queue-0"), errors.get(0));
    }

    private void shareConsumerReadsBacklogAboveTheLimit() throws Exception {
        String topic = create("sealed-shared-backlog", 1, Map.of());
        List<String> values = storeBacklog(topic);
        List<String> seen = new ArrayList<>();
        try (KafkaShareConsumer<String, String> consumer = shareConsumer(topic)) {
            Await.until("the backlog", () -> {
                consumer.poll(POLL).forEach(record -> seen.add(record.value()));
                return seen.size() >= values.size();
            });
        }
        assertEquals(values, seen.stream().sorted().toList());
    }

    /** Stores ten times the limit, which is twice what the default of five delivery attempts would get through. */
    private List<String> storeBacklog(String topic) throws Exception {
        List<String> values = values("", 50, LIMIT / 5);
        try (KafkaProducer<String, String> producer = producer(broker, "compression.type", "zstd")) {
            send(producer, topic, 0, values.stream().map("#"::concat).toArray(String[]::new));
        }
        return values;
    }

    private static List<String> values(String prefix, int count, int padding) {
        return IntStream.range(0, count)
                .mapToObj(i -> prefix + (10_000 + i) + "x".repeat(padding))
                .toList();
    }

    /** Polls once, and returns true. */
    private static boolean poll(
            Supplier<ConsumerRecords<String, String>> poll, List<String> seen, List<String> errors) {
        try {
            poll.get().forEach(record -> seen.add(record.value()));
        } catch (KafkaException e) {
            errors.add(e.getMessage());
        }
        return true;
    }

    private String create(String topic, int partitions, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                .all()
                .get();
        return topic;
    }

    private static void send(KafkaProducer<String, String> producer, String topic, int partition, String... values)
            throws Exception {
        List<Future<RecordMetadata>> results = Stream.of(values)
                .map(value -> producer.send(new ProducerRecord<>(topic, partition, null, value)))
                .toList();
        producer.flush();
        for (Future<RecordMetadata> result : results) {
            result.get();
        }
    }

    private static Throwable failure(Future<RecordMetadata> result) {
        return requireNonNull(
                assertThrows(ExecutionException.class, result::get).getCause());
    }

    private static List<String> read(String address, String topic, int partition, int count) throws Exception {
        try (KafkaConsumer<String, String> consumer = consumer(address, "isolation.level", "read_committed")) {
            consumer.assign(List.of(new TopicPartition(topic, partition)));
            return Await.records(consumer, count).stream()
                    .map(record -> record.value())
                    .toList();
        }
    }

    private static KafkaProducer<String, String> producer(String address, Object... more) {
        Map<String, Object> configs = configs(address, more);
        // Only flush sends, so the test decides what is in a batch.
        configs.put("linger.ms", 60_000);
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(String address, Object... more) {
        Map<String, Object> configs = configs(address, more);
        configs.put("auto.offset.reset", "earliest");
        return new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
    }

    private KafkaShareConsumer<String, String> shareConsumer(String topic) throws Exception {
        ConfigEntry earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, topic),
                        List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                configs(gateway.address(), "group.id", topic), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static Map<String, Object> configs(String address, Object... more) {
        Map<String, Object> configs =
                new HashMap<>(Map.of("bootstrap.servers", address, "retry.backoff.ms", 20, "fetch.max.wait.ms", 50));
        for (int i = 0; i < more.length; i += 2) {
            configs.put((String) more[i], more[i + 1]);
        }
        return configs;
    }
}
