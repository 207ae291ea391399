package dev.wirecord.net;

import static dev.wirecord.net.MockRequests.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients keep running over {@code clear()}. */
@Execution(ExecutionMode.CONCURRENT)
class MockClearTest {
    private static final Duration POLL = Duration.ofMillis(20);
    private static final StringDeserializer TEXT = new StringDeserializer();
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    @AutoClose
    private final MockBroker kafka = MockBroker.builder().brokers(2).start();

    @Test
    void recordsRulesAndExchangesGoAndTopicsStay() {
        MockTopic topic = kafka.topic("t").create(3, Map.of("cleanup.policy", "compact"));
        kafka.on(ProduceRequest.class).fail(KafkaError.POLICY_VIOLATION);
        try (KafkaConnection connection = MockRequests.connect(kafka, 1, "test")) {
            connection.send(MockRequests.autoCreate("other")).join();
        }
        topic.produce("a", "old");
        kafka.stopBroker(2);
        kafka.advance(Duration.ofDays(1));

        kafka.clear();

        assertEquals(List.of(), topic.records());
        assertEquals(List.of(), kafka.exchanges().all());
        assertEquals(Set.of(), kafka.rules().types());
        assertEquals("[1@1 a=new]", topic.produce("a", "new").records().toString());
        assertTrue(topic.records().get(0).record().timestamp() <= System.currentTimeMillis());
        assertThrows(IllegalArgumentException.class, () -> topic.add("compacted topics need a key"));
        try (KafkaConnection connection = MockRequests.connect(kafka, 2, "test")) {
            assertEquals(
                    2,
                    connection
                            .send(MockRequests.autoCreate("t"))
                            .join()
                            .brokers()
                            .size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerGetsEachRecordOnceWithoutRejoining(String protocol) throws Exception {
        kafka.topic("t").create(3);
        try (KafkaConsumer<String, String> consumer =
                        consumer(Map.of("group.protocol", protocol, "group.id", "g", "enable.auto.commit", false));
                KafkaProducer<String, String> producer = producer(Map.of())) {
            consumer.subscribe(List.of("t"));
            for (int test = 0; test < 4; test++) {
                kafka.topic("t").produce("a", "seeded " + test);
                producer.send(new ProducerRecord<>("t", "a", "sent " + test)).get();

                assertEquals(List.of("seeded " + test, "sent " + test), values(Await.records(consumer, 2)));
                consumer.commitSync();
                assertTrue(test == 0
                        || kafka.exchanges().of(JoinGroupRequest.class).isEmpty());
                kafka.clear();
            }
        }
    }

    @Test
    void theNextMemberOfAGroupStartsAfterTheClearedRecords() throws Exception {
        kafka.topic("t").add("read").add("unread");
        Map<String, Object> configs = Map.of("group.id", "g", "auto.offset.reset", "none", "enable.auto.commit", false);
        try (KafkaConsumer<String, String> consumer = consumer(configs)) {
            consumer.commitSync(Map.of(FIRST, new OffsetAndMetadata(1, "note")));

            kafka.clear();
            kafka.topic("t").add("new");

            assertEquals(
                    new OffsetAndMetadata(2, "note"),
                    consumer.committed(Set.of(FIRST)).get(FIRST));
            consumer.subscribe(List.of("t"));
            assertEquals(List.of("new"), values(Await.records(consumer, 1)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "none"})
    void aLaggingConsumerAppliesItsResetPolicy(String policy) throws Exception {
        kafka.topic("t").add("old");
        try (KafkaConsumer<String, String> consumer = consumer(Map.of("auto.offset.reset", policy))) {
            consumer.assign(List.of(FIRST));
            consumer.seek(FIRST, 0);

            kafka.clear();
            kafka.topic("t").add("new");

            if (policy.equals("none")) {
                assertThrows(OffsetOutOfRangeException.class, () -> Await.records(consumer, 1));
            } else {
                assertEquals(List.of("new"), values(Await.records(consumer, 1)));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOpenTransactionEndsWithOnlyItsLaterRecords(boolean commits) throws Exception {
        kafka.topic("t").add("input");
        try (KafkaProducer<String, String> producer = producer(Map.of("transactional.id", "tx"));
                KafkaConsumer<String, String> consumer =
                        consumer(Map.of("isolation.level", "read_committed", "group.id", "g"))) {
            ConsumerGroupMetadata group = consumer.groupMetadata();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "before")).get();
            producer.sendOffsetsToTransaction(Map.of(FIRST, new OffsetAndMetadata(1)), group);

            kafka.clear();

            assertEquals(Map.of(FIRST, 2L), consumer.endOffsets(List.of(FIRST)));
            producer.send(new ProducerRecord<>("t", "after")).get();
            assertEquals(List.of(), kafka.topic("t").records());
            if (commits) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "next")).get();
            producer.commitTransaction();

            List<String> expected = commits ? List.of("after", "next") : List.of("next");
            assertEquals(
                    commits ? OptionalLong.of(2) : OptionalLong.empty(),
                    kafka.group("g").committed("t", 0));
            consumer.assign(List.of(FIRST));
            assertEquals(expected, values(Await.records(consumer, expected.size())));
        }
    }

    @Test
    @Tag("slow")
    void anOpenTransactionStillTimesOutWhenTheTimeGoesBack() throws Exception {
        kafka.advance(Duration.ofDays(1));
        try (KafkaProducer<String, String> producer =
                producer(Map.of("transactional.id", "tx", "transaction.timeout.ms", 10_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "abandoned")).get();

            kafka.clear();

            assertEquals(
                    "new", kafka.topic("t").add("new").await(1, TIMEOUT).get(0).value());
        }
    }

    @Test
    void aShareConsumerAcknowledgesClearedRecordsAndGoesOn() throws Exception {
        kafka.group("g").configure(Map.of("share.auto.offset.reset", "earliest"));
        try (KafkaShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(configs(Map.of("group.id", "g", "fetch.max.wait.ms", 20)), TEXT, TEXT)) {
            consumer.subscribe(List.of("t"));
            for (int test = 0; test < 3; test++) {
                kafka.topic("t").add("record " + test);
                List<String> values = new ArrayList<>();
                Await.until("a record", () -> {
                    consumer.poll(POLL).forEach(record -> values.add(record.value()));
                    return !values.isEmpty();
                });
                assertEquals(List.of("record " + test), values);
                assertEquals(1, kafka.group("g").deliveries("t").size());

                kafka.clear();

                assertEquals(
                        List.of(Optional.empty()),
                        List.copyOf(consumer.commitSync().values()));
                assertEquals(List.of(), kafka.group("g").deliveries("t"));
            }
        }
    }

    @Test
    @Tag("slow")
    void streamsGoesOnAndKeepsItsStores(@TempDir Path state) {
        kafka.topic("words").create(2);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word)
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream()
                .mapValues(count -> count.toString())
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));
        StreamsConfig config = new StreamsConfig(configs(Map.of(
                "application.id",
                "counter",
                "processing.guarantee",
                "exactly_once_v2",
                "commit.interval.ms",
                20,
                "fetch.max.wait.ms",
                20,
                "default.key.serde",
                Serdes.StringSerde.class,
                "default.value.serde",
                Serdes.StringSerde.class,
                "state.dir",
                state.toString())));
        try (KafkaStreams streams = new KafkaStreams(builder.build(), config)) {
            streams.start();
            for (int test = 1; test <= 4; test++) {
                kafka.topic("words").produce("key " + test, "tea");

                assertEquals(
                        List.of(String.valueOf(test)),
                        kafka.topic("counts").await(1, TIMEOUT).stream()
                                .map(MockRecord::value)
                                .toList());
                kafka.clear();
            }
            assertEquals(KafkaStreams.State.RUNNING, streams.state());
        }
    }

    private Map<String, Object> configs(Map<String, ?> others) {
        Map<String, Object> configs = new HashMap<>(others);
        configs.put("bootstrap.servers", kafka.address());
        return configs;
    }

    private KafkaConsumer<String, String> consumer(Map<String, ?> others) {
        Map<String, Object> configs = configs(others);
        configs.putIfAbsent("auto.offset.reset", "earliest");
        configs.put("fetch.max.wait.ms", 20);
        return new KafkaConsumer<>(configs, TEXT, TEXT);
    }

    private KafkaProducer<String, String> producer(Map<String, ?> others) {
        return new KafkaProducer<>(configs(others), new StringSerializer(), new StringSerializer());
    }

    private static List<String> values(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(ConsumerRecord::value).toList();
    }
}
