package org.example.frontend;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.example.frontend.FrontEndProcess.*;
import static org.junit.jupiter.api.Assertions.*;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.*;
import dev.wirecord.net.KafkaConnection;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

/** Runs kafka-clients against {@link Main}. */
class ClientsTest {
    private static final long START_TIME = 1_700_000_000_000L;

    private static FrontEndProcess broker;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        broker = new FrontEndProcess(directory, Main.class);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void compressedBatchesAreConsumedAndSearchedByTimestamp() throws Exception {
        var orders = new TopicPartition("orders", 1);
        List<String> expected = new ArrayList<>();
        for (String compression : List.of("gzip", "lz4", "none", "snappy", "zstd")) {
            try (var producer = producer("compression.type", compression, "batch.size", 1000)) {
                for (int i = 0; i < 100; i++) {
                    String value = compression.repeat(20) + i;
                    producer.send(new ProducerRecord<>(orders.topic(), 1, START_TIME + expected.size(), "k", value));
                    expected.add(expected.size() + " " + value);
                }
            }
        }

        // The limit is smaller than a batch.
        try (var consumer = consumer("max.partition.fetch.bytes", 100, "fetch.max.wait.ms", 10)) {
            consumer.assign(List.of(orders));
            consumer.seekToBeginning(List.of(orders));
            List<String> consumed = new ArrayList<>();
            await("all records", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> consumed.add(each.offset() + " " + each.value()));
                return consumed.size() >= expected.size();
            });
            assertEquals(expected, consumed);
            for (long offset = 23; offset < 500; offset += 100) {
                assertEquals(
                        offset,
                        consumer.offsetsForTimes(Map.of(orders, START_TIME + offset))
                                .get(orders)
                                .offset());
            }
        }
    }

    @Test
    void aCommitEndsALongPollAndAnErrorDoesNotWait() throws Exception {
        try (var producer = producer();
                var client = KafkaConnection.open(broker.address())) {
            producer.partitionsFor("polled");
            var fetched = fetch(client, 0);
            assertThrows(java.util.concurrent.TimeoutException.class, () -> fetched.get(200, TimeUnit.MILLISECONDS));

            producer.send(new ProducerRecord<>("polled", 0, null, "value"));

            assertEquals(1, fetched.get(TIMEOUT_SECONDS, SECONDS).highWatermark());
            assertEquals(1, fetch(client, 2).get(TIMEOUT_SECONDS, SECONDS).errorCode(), "OFFSET_OUT_OF_RANGE");
        }
    }

    private static CompletableFuture<FetchResponse.PartitionData> fetch(KafkaConnection client, long offset) {
        var partition = FetchRequest.FetchPartition.builder().fetchOffset(offset);
        var topic = FetchRequest.FetchTopic.builder().topic("polled").partitions(List.of(partition.build()));
        var request = FetchRequest.builder().minBytes(1).maxWaitMs(2000 * TIMEOUT_SECONDS);
        return client.send(request.topics(List.of(topic.build())).build())
                .thenApply(response -> response.responses().get(0).partitions().get(0));
    }

    @Test
    void aNegativeSizeLimitFetchesOnlyTheFirstBatch() throws Exception {
        try (var producer = producer();
                var client = KafkaConnection.open(broker.address())) {
            producer.send(new ProducerRecord<>("limited", 0, null, "first")).get();
            producer.send(new ProducerRecord<>("limited", 0, null, "second")).get();

            assertEquals(2, fetchedBatches(client, Integer.MAX_VALUE, Integer.MAX_VALUE));
            assertEquals(1, fetchedBatches(client, Integer.MIN_VALUE, Integer.MAX_VALUE));
            assertEquals(1, fetchedBatches(client, Integer.MAX_VALUE, Integer.MIN_VALUE));
        }
    }

    private static long fetchedBatches(KafkaConnection client, int maxBytes, int partitionMaxBytes) {
        var partition = FetchRequest.FetchPartition.builder().partitionMaxBytes(partitionMaxBytes);
        var topic = FetchRequest.FetchTopic.builder().topic("limited").partitions(List.of(partition.build()));
        var request = FetchRequest.builder().maxBytes(maxBytes).topics(List.of(topic.build()));
        var fetched = client.send(request.build()).join().responses().get(0);
        return StreamSupport.stream(fetched.partitions().get(0).records().spliterator(), false)
                .count();
    }

    @Test
    void topicsAndCommittedOffsetsSurviveARestart() throws Exception {
        var offsets = Map.of(new TopicPartition("created", 4), new OffsetAndMetadata(17, "some metadata"));
        try (var admin = Admin.create(broker.config());
                var consumer = consumer("group.id", "a/b", "enable.auto.commit", false)) {
            admin.createTopics(List.of(new NewTopic("created", 5, (short) 1)))
                    .all()
                    .get();
            consumer.commitSync(offsets);
            String clusterId = admin.describeCluster().clusterId().get();

            broker.killAndRestart();

            assertEquals(
                    clusterId,
                    Uuid.fromString(admin.describeCluster().clusterId().get()).toString());
            assertEquals(5, consumer.partitionsFor("created").size());
            assertEquals(offsets, consumer.committed(offsets.keySet()));
            assertEquals(
                    offsets,
                    admin.listConsumerGroupOffsets("a/b")
                            .partitionsToOffsetAndMetadata()
                            .get());
            assertNotCreated(TopicExistsException.class, admin, new NewTopic("created", 1, (short) 1));
            assertNotCreated(InvalidTopicException.class, admin, new NewTopic("../up", 1, (short) 1));
            assertNotCreated(InvalidPartitionsException.class, admin, new NewTopic("huge", 1001, (short) 1));
            assertNotCreated(InvalidReplicationFactorException.class, admin, new NewTopic("replicated", 1, (short) 3));
        }
    }

    private static void assertNotCreated(Class<?> error, Admin admin, NewTopic topic) {
        var result = admin.createTopics(List.of(topic)).all();
        assertInstanceOf(
                error, assertThrows(ExecutionException.class, result::get).getCause());
    }

    @Test
    void metadataHasAControllerAndVersionZeroListsAllTopics() throws Exception {
        try (var producer = producer();
                var client = KafkaConnection.open(broker.address())) {
            producer.partitionsFor("listed");
            var noTopics = MetadataRequest.builder().build();
            var frames = new Frames(CodecRegistry.load());
            byte[] request = frames.encodeRequest(new RequestHeader(ApiKeys.METADATA, 0, 1, "old"), noTopics);

            var oldest = (MetadataResponse) frames.decodeResponse(
                            client.sendFrame(ByteBuffer.wrap(request)).join(), ApiKeys.METADATA, 0)
                    .body();
            var newest = client.send(noTopics).join();

            assertTrue(oldest.topics().stream().anyMatch(topic -> topic.name().equals("listed")));
            assertEquals(List.of(), newest.topics());
            assertEquals(newest.brokers().get(0).nodeId(), newest.controllerId());
        }
    }

    @Test
    void aTransactionalProducerIsRejectedWithAMessage() {
        try (var producer = producer("transactional.id", "t")) {
            String message = assertThrows(KafkaException.class, producer::initTransactions)
                    .toString();

            assertTrue(message.contains("transactions and share groups are not supported"), message);
        }
    }

    @Test
    void staticMembersAndExtremeSessionTimeoutsAreRejected() {
        assertCannotJoin(UnsupportedVersionException.class, "group.instance.id", "pod-0");
        assertCannotJoin(InvalidSessionTimeoutException.class, "session.timeout.ms", 5_999);
        assertCannotJoin(InvalidSessionTimeoutException.class, "session.timeout.ms", 1_800_001);
    }

    private static void assertCannotJoin(Class<? extends Exception> error, String config, Object value) {
        try (var consumer = consumer("group.id", "rejected", config, value)) {
            consumer.subscribe(List.of("joined"));
            assertThrows(error, () -> consumer.poll(Duration.ofSeconds(TIMEOUT_SECONDS)));
        }
    }

    @Test
    void aNewMemberFirstGetsItsId() {
        var request = JoinGroupRequest.builder().groupId("new").sessionTimeoutMs(6_000);
        try (var client = KafkaConnection.open(broker.address())) {
            var response = client.send(request.build()).join();

            assertEquals(79, response.errorCode(), "MEMBER_ID_REQUIRED");
            assertNotEquals("", response.memberId());
        }
    }

    private static KafkaProducer<String, String> producer(Object... config) {
        return new KafkaProducer<>(broker.config(config), new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Object... config) {
        return new KafkaConsumer<>(broker.config(config), new StringDeserializer(), new StringDeserializer());
    }
}
