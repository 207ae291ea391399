package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication as Kafka's clients and the test API see it. {@code raw.ClusterComparison} compares the responses with Kafka's. */
@Execution(ExecutionMode.CONCURRENT)
class MockReplicationTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Map<String, String> TWO_IN_SYNC = Map.of("min.insync.replicas", "2");
    private static final Map<String, String> UNCLEAN = Map.of("unclean.leader.election.enable", "true");

    @Test
    void aConsumerGetsAHiddenRecordWhenTheReplicaReturns() throws Exception {
        try (MockBroker kafka = start(true);
                KafkaConsumer<String, String> consumer = consumer(kafka, Map.of())) {
            MockTopic topic = create(kafka, List.of(1, 2), TWO_IN_SYNC);
            kafka.stopBroker(2);
            topic.produce("key", "hidden");

            assertEquals(List.of(), topic.records());
            assertEquals(Map.of(ORDERS, 0L), consumer.endOffsets(List.of(ORDERS)));
            consumer.seek(ORDERS, 0);
            assertEquals(0, consumer.poll(Duration.ofMillis(100)).count());

            kafka.startBroker(2);

            assertEquals("hidden", Await.records(consumer, 1).get(0).value());
            assertEquals(List.of("hidden"), values(topic));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyInStrictModeAnAcknowledgementFailsAfterALeaderMove(boolean isStrict) throws Exception {
        try (MockBroker kafka = start(isStrict);
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            MockTopic topic = create(kafka, List.of(1, 2), Map.of()).produce("key", "held");
            MockGroup group = kafka.group("workers").configure(Map.of("share.auto.offset.reset", "earliest"));
            kafka.moveGroup("workers", 1);
            UUID topicId = client.send(MockRequests.autoCreate("orders"))
                    .get()
                    .topics()
                    .get(0)
                    .topicId();
            client.send(MockRequests.joinShareGroup("workers", "member", "orders"))
                    .get();
            client.send(MockRequests.shareFetch("workers", "member", topicId)).get();

            topic.moveLeader(0, 2);
            topic.moveLeader(0, 1);
            var response = client.send(MockRequests.accept("workers", "member", topicId, 1))
                    .get();

            assertEquals(
                    (isStrict ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.NONE).code(),
                    response.responses().get(0).partitions().get(0).errorCode());
            assertEquals(
                    isStrict ? List.of() : List.of(new MockDelivery(0, 0, 1, MockDelivery.State.ACCEPTED)),
                    group.deliveries("orders"));
        }
    }

    @Test
    void aReplicaThatMissedARecordWaitsForTheLastLeader() throws Exception {
        try (MockBroker kafka = start(true)) {
            MockTopic topic = missRecordAndReturnFirst(kafka, Map.of());

            assertEquals(-1, topic.leader(0));
            kafka.startBroker(3);
            assertEquals(3, topic.leader(0));
            topic.moveLeader(0, 2);
            assertEquals(List.of("replicated", "missed"), values(topic));
        }
    }

    @Test
    void withoutStrictModeNoReplicaLags() throws Exception {
        try (MockBroker kafka = start(false)) {
            MockTopic topic = missRecordAndReturnFirst(kafka, TWO_IN_SYNC);

            assertEquals(2, topic.leader(0));
            assertEquals(List.of("replicated", "missed"), values(topic));
        }
    }

    @Test
    void aConsumerDetectsTheTruncationOfAnUncleanElection() throws Exception {
        try (MockBroker kafka = start(true);
                KafkaConsumer<String, String> consumer = consumer(kafka, Map.of("auto.offset.reset", "none"))) {
            MockTopic topic = create(kafka, List.of(2, 3), UNCLEAN).produce("key", "replicated");
            kafka.stopBroker(2);
            topic.produce("key", "lost");
            consumer.seek(ORDERS, 0);
            Await.records(consumer, 2);
            kafka.stopBroker(3);
            kafka.startBroker(2);
            topic.produce("key", "new");

            LogTruncationException truncation =
                    assertThrows(LogTruncationException.class, () -> Await.records(consumer, 1));

            assertEquals(
                    List.of(1L),
                    truncation.divergentOffsets().values().stream()
                            .map(offset -> offset.offset())
                            .toList());
            kafka.startBroker(3);
            topic.moveLeader(0, 3);
            assertEquals(List.of("replicated", "new"), values(topic));
        }
    }

    @Test
    void lostRecordsReleaseTheirStorage() throws Exception {
        String large = "x".repeat(600);
        try (MockBroker kafka = MockBroker.builder()
                .brokers(3)
                .strict(true)
                .maxStoredBytes(1000)
                .start()) {
            MockTopic topic = create(kafka, List.of(2, 3), UNCLEAN);
            kafka.stopBroker(2);
            topic.produce("lost", large);
            kafka.stopBroker(3);
            kafka.startBroker(2);

            topic.produce("kept", large);

            assertThrows(IllegalArgumentException.class, () -> topic.produce("rejected", large));
        }
    }

    @Test
    void aTransactionCompletesWhenItsPartitionHasEnoughReplicas() throws Exception {
        try (MockBroker kafka = start(true);
                Admin admin = admin(kafka);
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        configs(kafka, Map.of("transactional.id", "shop")),
                        new StringSerializer(),
                        new StringSerializer())) {
            MockTopic topic = create(kafka, List.of(1, 2), TWO_IN_SYNC);
            kafka.moveTransactions("shop", 1);
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "first")).get();
            kafka.stopBroker(2);
            producer.commitTransaction();
            producer.beginTransaction();
            Future<RecordMetadata> second = producer.send(new ProducerRecord<>("orders", "second"));
            kafka.exchanges()
                    .await(
                            ProduceRequest.class,
                            exchange -> exchange.errors().contains(KafkaError.CONCURRENT_TRANSACTIONS),
                            TIMEOUT);

            assertEquals(List.of(), topic.records());
            assertEquals(
                    TransactionState.PREPARE_COMMIT,
                    admin.describeTransactions(List.of("shop"))
                            .description("shop")
                            .get()
                            .state());

            kafka.startBroker(2);
            second.get();
            producer.commitTransaction();

            assertEquals(List.of("first", "second"), values(topic));
        }
    }

    @Test
    void retentionKeepsRecordsAfterTheHighWatermark() throws Exception {
        try (MockBroker kafka = start(true)) {
            MockTopic topic = create(kafka, List.of(1, 2), TWO_IN_SYNC).produce("key", "expired");
            kafka.stopBroker(2);
            topic.produce("key", "hidden");

            kafka.advance(Duration.ofDays(8));
            kafka.startBroker(2);

            assertEquals(List.of("hidden"), values(topic));
        }
    }

    @Test
    void clearElectsTheLastLeaderSoThatOffsetsKeepCounting() throws Exception {
        try (MockBroker kafka = start(true)) {
            MockTopic topic = create(kafka, List.of(2, 3), UNCLEAN);
            kafka.stopBroker(2);
            topic.produce("key", "missed");
            kafka.stopBroker(3);

            kafka.clear();

            assertEquals(1, topic.produce("key", "next").records().get(0).offset());
        }
    }

    @Test
    void clearDeletesHiddenRecords() throws Exception {
        try (MockBroker kafka = start(true)) {
            MockTopic topic = create(kafka, List.of(1, 2), TWO_IN_SYNC);
            kafka.stopBroker(2);
            topic.produce("key", "hidden");

            kafka.clear();

            assertEquals(List.of("next"), values(topic.produce("key", "next")));
        }
    }

    @Test
    void aTopicCreatedWithoutRunningBrokersGetsALeader() {
        try (MockBroker kafka = start(true)) {
            List.of(1, 2, 3).forEach(kafka::stopBroker);
            MockTopic topic = kafka.topic("orders").produce("key", "early");

            kafka.startBroker(3);

            assertEquals(3, topic.leader(0));
            assertEquals(List.of("early"), values(topic));
        }
    }

    @Test
    void onlyAnInSyncReplicaCanBeMadeTheLeader() throws Exception {
        try (MockBroker kafka = start(true)) {
            MockTopic topic = create(kafka, List.of(1, 2), Map.of());
            kafka.stopBroker(2);

            assertEquals(
                    "in strict mode, the leader of partition 0 must be one of its in-sync replicas [1], but was 2",
                    assertThrows(IllegalArgumentException.class, () -> topic.moveLeader(0, 2))
                            .getMessage());
        }
    }

    @Test
    void withoutStrictModeAReassignmentDoesNotWaitForAStoppedBroker() throws Exception {
        try (MockBroker kafka = start(false);
                Admin admin = admin(kafka)) {
            MockTopic topic = create(kafka, List.of(1), Map.of()).produce("key", "moved");
            kafka.stopBroker(2);

            admin.alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(2, 3)))))
                    .all()
                    .get();

            assertEquals(
                    Map.of(), admin.listPartitionReassignments().reassignments().get());
            assertEquals(3, topic.leader(0));
            assertEquals(List.of("moved"), values(topic));
        }
    }

    @Test
    void aStoppedBrokerStaysAVoterButCannotBeTheOnlyReplicaOfANewPartition() throws Exception {
        try (MockBroker kafka = start(false)) {
            kafka.stopBroker(1);
            try (Admin admin = admin(kafka)) {
                QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();

                assertEquals(2, quorum.leaderId());
                assertEquals(
                        List.of(1, 2, 3),
                        quorum.voters().stream()
                                .map(QuorumInfo.ReplicaState::replicaId)
                                .toList());
            }
            assertInstanceOf(
                    InvalidReplicaAssignmentException.class,
                    assertThrows(ExecutionException.class, () -> create(kafka, List.of(1), Map.of()))
                            .getCause());
            assertFalse(kafka.topic("orders").exists());
        }
    }

    /** Lets broker 2 miss a record, stops broker 3, which has it, and starts broker 2 again. */
    private static MockTopic missRecordAndReturnFirst(MockBroker kafka, Map<String, String> configs) throws Exception {
        MockTopic topic = create(kafka, List.of(2, 3), configs).produce("key", "replicated");
        kafka.stopBroker(2);
        topic.produce("key", "missed");
        kafka.stopBroker(3);
        kafka.startBroker(2);
        return topic;
    }

    private static MockBroker start(boolean isStrict) {
        return MockBroker.builder().brokers(3).strict(isStrict).start();
    }

    private static MockTopic create(MockBroker kafka, List<Integer> replicas, Map<String, String> configs)
            throws Exception {
        try (Admin admin = admin(kafka)) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, replicas)).configs(configs)))
                    .all()
                    .get();
        }
        return kafka.topic("orders");
    }

    private static Admin admin(MockBroker kafka) {
        return Admin.create(configs(kafka, Map.of()));
    }

    private static KafkaConsumer<String, String> consumer(MockBroker kafka, Map<String, Object> configs) {
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs(kafka, configs), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(ORDERS));
        return consumer;
    }

    private static Map<String, Object> configs(MockBroker kafka, Map<String, Object> more) {
        Map<String, Object> configs = new HashMap<>(more);
        configs.put("bootstrap.servers", kafka.address());
        configs.put("retry.backoff.ms", 10);
        // Below the reconnect backoff, or reconnects to a stopped leader can keep postponing the metadata refresh.
        configs.put("retry.backoff.max.ms", 10);
        return configs;
    }

    private static List<String> values(MockTopic topic) {
        return topic.records().stream().map(MockRecord::value).toList();
    }
}
