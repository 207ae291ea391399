package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.InitProducerIdRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Coordinator outages as Kafka's clients and the test API see them. {@code raw.CoordinatorOutageScenarios} compares the responses
 * with Kafka's.
 */
@Execution(ExecutionMode.CONCURRENT)
class MockCoordinatorOutageTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String COMMIT_TIMEOUT = "offsets.commit.timeout.ms";

    /** Longer than any test waits. */
    private static final String NEVER = "600000";

    /** Returns a builder for two brokers. Broker 1 is every coordinator, and is below min.insync.replicas without the other. */
    private static MockBrokerBuilder cluster() {
        return MockBroker.builder()
                .brokers(2)
                .strict(true)
                .coordinatorOutages(true)
                .delayAutoCreation(false)
                .config("min.insync.replicas", "2")
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1")
                .config("share.coordinator.state.topic.num.partitions", "1");
    }

    /** Creates the internal topics and the topic orders, all led by broker 1, and connects to that broker. */
    private static KafkaConnection connect(MockBroker kafka) throws Exception {
        KafkaConnection client = MockRequests.connect(kafka, 1, "client");
        for (String topic : List.of("__consumer_offsets", "__transaction_state", "__share_group_state")) {
            client.send(MockRequests.autoCreate(topic)).get();
        }
        kafka.topic("orders")
                .create(1, Map.of("min.insync.replicas", "1"))
                .produce("key", "first")
                .moveLeader(0, 1);
        return client;
    }

    private static Errors error(CompletableFuture<OffsetCommitResponse> commit) throws Exception {
        return Errors.forCode(commit.get().topics().get(0).partitions().get(0).errorCode());
    }

    private static Errors commit(KafkaConnection client, long offset) throws Exception {
        return error(client.send(MockRequests.commit("shop", "orders", offset)));
    }

    private static OptionalLong committed(MockBroker kafka) {
        return kafka.group("shop").committed("orders", 0);
    }

    @Test
    void aCommitTimesOutAndTakesEffectWhenTheReplicaReturns() throws Exception {
        try (MockBroker kafka = cluster().config(COMMIT_TIMEOUT, "10").start();
                KafkaConnection client = connect(kafka);
                var consumer = new KafkaConsumer<>(
                        Map.<String, Object>of(
                                "bootstrap.servers", kafka.address(), "group.id", "shop", "enable.auto.commit", false),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(0)));
            kafka.stopBroker(2);

            assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, commit(client, 1));
            assertThrows(
                    TimeoutException.class,
                    () -> consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(1)), Duration.ofMillis(500)));
            assertEquals(OptionalLong.of(0), committed(kafka));

            kafka.startBroker(2);
            assertEquals(OptionalLong.of(1), committed(kafka));
            consumer.commitSync(Map.of(ORDERS, new OffsetAndMetadata(1)));
        }
    }

    @Test
    void anUnreplicatedCommitIsLostWithItsCoordinator() throws Exception {
        try (MockBroker kafka = cluster().config(COMMIT_TIMEOUT, "10").start();
                KafkaConnection client = connect(kafka)) {
            assertEquals(Errors.NONE, commit(client, 0));
            kafka.stopBroker(2);
            assertEquals(Errors.COORDINATOR_NOT_AVAILABLE, commit(client, 1));

            kafka.stopBroker(1);
            kafka.startBroker(2);
            kafka.startBroker(1);

            assertEquals(OptionalLong.of(0), committed(kafka));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"startBroker", "clear", "reset", "moveGroup"})
    void aWaitingCommitCompletesWhenTheOutageEnds(String end) throws Exception {
        try (MockBroker kafka = cluster()
                        .brokers(3)
                        .config("min.insync.replicas", "3")
                        .config(COMMIT_TIMEOUT, NEVER)
                        .start();
                KafkaConnection client = connect(kafka);
                KafkaConnection observer = MockRequests.connect(kafka, 1, "observer")) {
            kafka.stopBroker(3);
            CompletableFuture<OffsetCommitResponse> commit = client.send(MockRequests.commit("shop", "orders", 0));
            Await.until(
                    "the commit creates its group",
                    () -> !observer.send(new ListGroupsRequestBuilder().build())
                            .get()
                            .groups()
                            .isEmpty());
            assertFalse(commit.isDone());

            switch (end) {
                case "startBroker" -> kafka.startBroker(3);
                case "clear" -> kafka.clear();
                case "reset" -> kafka.reset();
                default -> kafka.moveGroup("shop", 2);
            }

            assertEquals(
                    end.equals("startBroker") || end.equals("clear") ? Errors.NONE : Errors.NOT_COORDINATOR,
                    error(commit));
            assertEquals(
                    switch (end) {
                        case "startBroker" -> OptionalLong.of(0);
                        case "clear" -> OptionalLong.of(1);
                        default -> OptionalLong.empty();
                    },
                    committed(kafka));
        }
    }

    @Test
    void withoutTheOptionCoordinatorsWorkBelowMinIsr() throws Exception {
        try (MockBroker kafka = cluster().coordinatorOutages(false).start();
                KafkaConnection client = connect(kafka)) {
            kafka.stopBroker(2);

            assertEquals(Errors.NONE, commit(client, 1));
            assertEquals(
                    Errors.NONE.code(),
                    client.send(new InitProducerIdRequestBuilder()
                                    .transactionalId("till")
                                    .transactionTimeoutMs(1000)
                                    .build())
                            .get()
                            .errorCode());
        }
    }

    @Test
    void theOptionRequiresStrictMode() {
        assertEquals(
                "coordinatorOutages(true) requires strict(true)",
                assertThrows(IllegalStateException.class, MockBroker.builder().coordinatorOutages(true)::start)
                        .getMessage());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionEndsOnlyWhenItsCoordinatorCanWrite(boolean isOverdue) throws Exception {
        try (MockBroker kafka = cluster().start();
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", kafka.address(), "transactional.id", "till"),
                        new StringSerializer(),
                        new StringSerializer())) {
            connect(kafka).close();
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "in transaction")).get();
            kafka.topic("orders").produce("key", "last");
            kafka.stopBroker(2);

            CompletableFuture<Void> end = CompletableFuture.completedFuture(null);
            if (isOverdue) {
                kafka.advance(Duration.ofMinutes(2));
            } else {
                end = CompletableFuture.runAsync(producer::commitTransaction);
                kafka.await(EndTxnRequest.class, MockRequests.TIMEOUT);
            }
            assertEquals(List.of("first"), values(kafka));

            kafka.startBroker(2);
            end.get(MockRequests.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertEquals(
                    isOverdue ? List.of("first", "last") : List.of("first", "in transaction", "last"), values(kafka));
        }
    }

    private static List<String> values(MockBroker kafka) {
        return kafka.topic("orders").records().stream().map(MockRecord::value).toList();
    }

    @Test
    void aSharePartitionWaitsForItsShareCoordinator() throws Exception {
        try (MockBroker kafka = cluster().start();
                KafkaConnection client = connect(kafka)) {
            MockGroup group = kafka.group("workers").configure(Map.of("share.auto.offset.reset", "earliest"));
            UUID topicId = client.send(MockRequests.autoCreate("orders"))
                    .get()
                    .topics()
                    .get(0)
                    .topicId();
            client.send(MockRequests.joinShareGroup("workers", "member", "orders"))
                    .get();

            kafka.stopBroker(2);
            client.send(MockRequests.shareFetch("workers", "member", topicId)).get();
            assertEquals(List.of(), group.deliveries("orders"));

            kafka.startBroker(2);
            client.send(MockRequests.shareFetch("workers", "member", topicId)).get();
            kafka.stopBroker(2);
            var accept = client.send(MockRequests.accept("workers", "member", topicId, 1));
            assertThrows(java.util.concurrent.TimeoutException.class, () -> accept.get(200, TimeUnit.MILLISECONDS));
            assertEquals(
                    MockDelivery.State.ACQUIRED,
                    group.deliveries("orders").get(0).state());

            kafka.startBroker(2);
            assertEquals(
                    Errors.NONE.code(),
                    accept.get().responses().get(0).partitions().get(0).errorCode());
            assertEquals(
                    MockDelivery.State.ACCEPTED,
                    group.deliveries("orders").get(0).state());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer", "share"})
    @Tag("slow")
    void aSessionPausesWhileNoBrokerRunsAndThenStartsOver(String protocol) throws Exception {
        Duration session = Duration.ofSeconds(2);
        MockBrokerBuilder builder = MockBroker.builder().strict(true).config("group.min.session.timeout.ms", "1");
        for (String prefix : List.of("group.consumer.", "group.share.")) {
            builder.config(prefix + "min.session.timeout.ms", "1")
                    .config(prefix + "session.timeout.ms", String.valueOf(session.toMillis()));
        }
        try (MockBroker kafka = builder.start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            client.send(MockRequests.autoCreate("__consumer_offsets")).get();
            MockGroup group = kafka.group("shop");
            // Again if this thread was too slow to stop the broker within the session.
            Await.until("the broker stops with a member", () -> {
                kafka.startBroker(1);
                join(kafka, protocol, session);
                kafka.stopBroker(1);
                return !group.members().isEmpty();
            });

            assertFalse(kafka.exchanges().await(() -> group.members().isEmpty(), session.plusMillis(300)));
            long restart = System.nanoTime();
            kafka.startBroker(1);

            Await.until("the session expires", () -> group.members().isEmpty());
            assertTrue(System.nanoTime() - restart >= session.toNanos());
        }
    }

    private static void join(MockBroker kafka, String protocol, Duration session) throws Exception {
        try (KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            switch (protocol) {
                case "consumer" ->
                    client.send(MockRequests.joinConsumerGroup("shop", "member", "orders"))
                            .get();
                case "share" ->
                    client.send(MockRequests.joinShareGroup("shop", "member", "orders"))
                            .get();
                default ->
                    client.send(JoinGroupRequestBuilder.from(MockRequests.joinClassicGroup("shop", 60_000))
                                    .sessionTimeoutMs((int) session.toMillis())
                                    .build())
                            .get();
            }
        }
    }
}
