package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.AddOffsetsToTxnRequestBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnRequestBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnRequest_AddPartitionsToTxnTopicBuilder;
import dev.wirecord.kafka.AddPartitionsToTxnRequest_AddPartitionsToTxnTransactionBuilder;
import dev.wirecord.kafka.CreateTopicsRequestBuilder;
import dev.wirecord.kafka.CreateTopicsRequest_CreatableTopicBuilder;
import dev.wirecord.kafka.DeleteRecordsRequestBuilder;
import dev.wirecord.kafka.DeleteRecordsRequest_DeleteRecordsPartitionBuilder;
import dev.wirecord.kafka.DeleteRecordsRequest_DeleteRecordsTopicBuilder;
import dev.wirecord.kafka.DeleteTopicsRequestBuilder;
import dev.wirecord.kafka.DeleteTopicsRequest_DeleteTopicStateBuilder;
import dev.wirecord.kafka.DescribeClusterRequestBuilder;
import dev.wirecord.kafka.DescribeConfigsRequestBuilder;
import dev.wirecord.kafka.DescribeConfigsRequest_DescribeConfigsResourceBuilder;
import dev.wirecord.kafka.EndTxnRequestBuilder;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.FindCoordinatorRequestBuilder;
import dev.wirecord.kafka.InitProducerIdRequestBuilder;
import dev.wirecord.kafka.ListOffsetsRequestBuilder;
import dev.wirecord.kafka.ListOffsetsRequest_ListOffsetsPartitionBuilder;
import dev.wirecord.kafka.ListOffsetsRequest_ListOffsetsTopicBuilder;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.OffsetForLeaderEpochRequestBuilder;
import dev.wirecord.kafka.OffsetForLeaderEpochRequest_OffsetForLeaderPartitionBuilder;
import dev.wirecord.kafka.OffsetForLeaderEpochRequest_OffsetForLeaderTopicBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.Uuids;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients of any age get an answer that their version can carry. */
class MockVersionsTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final int FIRST_PRODUCE_BY_ID = 13;
    private static final int FIRST_FETCH_BY_ID = 13;

    private final MockBroker kafka = MockBroker.builder().brokers(2).start();

    @AfterEach
    void stop() {
        kafka.close();
    }

    private Object ask(int version, Object request) throws IOException {
        MessageCodec<?> codec = REGISTRY.codec(request.getClass());
        Endpoint broker = Endpoint.parse(kafka.address().split(",", -1)[0]);
        try (Socket socket = new Socket(broker.host(), broker.port())) {
            socket.getOutputStream()
                    .write(FRAMES.encodeRequest(new RequestHeader(codec.apiKey(), version, 7, "old"), request));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readInt()];
            in.readFully(answer);
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + answer.length)
                    .putInt(answer.length)
                    .put(answer)
                    .flip();
            return FRAMES.decodeResponse(frame, codec.apiKey(), version).body();
        }
    }

    /** All versions but one that may still change, which brokers do not serve either. */
    private static Versions versions(Object request) {
        MessageSchema schema = REGISTRY.codec(request.getClass()).schema();
        Versions all = schema.versions();
        return schema.latestVersionUnstable() ? Versions.range(all.lowest(), all.highest() - 1) : all;
    }

    /** Requests about an existing topic, by the version that they are sent in. */
    static Stream<IntFunction<KafkaRequest<?>>> requests() {
        return Stream.of(
                version -> new MetadataRequestBuilder()
                        .topics(List.of(new MetadataRequest_MetadataRequestTopicBuilder()
                                .name("old")
                                .build()))
                        .build(),
                version -> new DescribeClusterRequestBuilder().build(),
                version -> version < 4
                        ? new FindCoordinatorRequestBuilder().key("group").build()
                        : new FindCoordinatorRequestBuilder()
                                .coordinatorKeys(List.of("group"))
                                .build(),
                version -> new ListOffsetsRequestBuilder()
                        .replicaId(-1)
                        .topics(List.of(new ListOffsetsRequest_ListOffsetsTopicBuilder()
                                .name("old")
                                .partitions(List.of(new ListOffsetsRequest_ListOffsetsPartitionBuilder()
                                        .timestamp(-1)
                                        .build()))
                                .build()))
                        .build(),
                version -> new OffsetForLeaderEpochRequestBuilder()
                        .topics(List.of(new OffsetForLeaderEpochRequest_OffsetForLeaderTopicBuilder()
                                .topic("old")
                                .partitions(List.of(
                                        new OffsetForLeaderEpochRequest_OffsetForLeaderPartitionBuilder().build()))
                                .build()))
                        .build(),
                version -> new DeleteRecordsRequestBuilder()
                        .topics(List.of(new DeleteRecordsRequest_DeleteRecordsTopicBuilder()
                                .name("old")
                                .partitions(List.of(new DeleteRecordsRequest_DeleteRecordsPartitionBuilder().build()))
                                .build()))
                        .build(),
                version -> new CreateTopicsRequestBuilder()
                        .topics(List.of(new CreateTopicsRequest_CreatableTopicBuilder()
                                .name("new-" + version)
                                .numPartitions(1)
                                .replicationFactor((short) 1)
                                .build()))
                        .build(),
                version -> version < 6
                        ? new DeleteTopicsRequestBuilder()
                                .topicNames(List.of("old"))
                                .build()
                        : new DeleteTopicsRequestBuilder()
                                .topics(List.of(new DeleteTopicsRequest_DeleteTopicStateBuilder()
                                        .name("old")
                                        .build()))
                                .build(),
                version -> new DescribeConfigsRequestBuilder()
                        .resources(List.of(new DescribeConfigsRequest_DescribeConfigsResourceBuilder()
                                .resourceType((byte) 2)
                                .resourceName("old")
                                .build()))
                        .build(),
                version -> new InitProducerIdRequestBuilder()
                        .transactionalId("id")
                        .transactionTimeoutMs(1000)
                        .build());
    }

    @ParameterizedTest
    @MethodSource("requests")
    void everyVersionIsAnswered(IntFunction<KafkaRequest<?>> requests) throws IOException {
        Versions versions = versions(requests.apply(0));
        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            kafka.reset();
            // The first broker is asked about everything.
            kafka.moveTransactions("id", 1);
            kafka.topic("old").add("key", "value");

            ask(version, requests.apply(version));

            assertEquals(Set.of(), errors(), () -> kafka.exchanges().all().toString());
        }
    }

    private Set<KafkaError> errors() {
        return kafka.exchanges().all().get(0).errors();
    }

    private UUID topicId() throws IOException {
        MetadataResponse metadata = (MetadataResponse)
                ask(13, new MetadataRequestBuilder().topics(null).build());
        return metadata.topics().get(0).topicId();
    }

    private static KafkaRequest<?> produce(int version, UUID id) {
        boolean isById = version >= FIRST_PRODUCE_BY_ID;
        return new ProduceRequestBuilder()
                .acks((short) -1)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name(isById ? "" : "old")
                        .topicId(isById ? id : Uuids.ZERO)
                        .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                .records(new RecordBatchBuilder()
                                        .append(1, null, new byte[1])
                                        .build())
                                .build()))
                        .build()))
                .build();
    }

    private static KafkaRequest<?> fetch(int version, UUID id) {
        boolean isById = version >= FIRST_FETCH_BY_ID;
        return new FetchRequestBuilder()
                .topics(List.of(new FetchRequest_FetchTopicBuilder()
                        .topic(isById ? "" : "old")
                        .topicId(isById ? id : Uuids.ZERO)
                        .partitions(List.of(new FetchRequest_FetchPartitionBuilder()
                                .partitionMaxBytes(1000)
                                .build()))
                        .build()))
                .build();
    }

    @Test
    void recordsAreProducedAndFetchedInEveryVersion() throws IOException {
        kafka.topic("old").create(1);
        requireEveryVersion(Set.of());
    }

    @Test
    void everyVersionTellsThatAnotherBrokerLeads() throws IOException {
        kafka.topic("old").create(1).moveLeader(0, 2);
        requireEveryVersion(Set.of(KafkaError.NOT_LEADER_OR_FOLLOWER));
    }

    private void requireEveryVersion(Set<KafkaError> expected) throws IOException {
        UUID id = topicId();
        for (IntFunction<KafkaRequest<?>> requests :
                List.<IntFunction<KafkaRequest<?>>>of(version -> produce(version, id), version -> fetch(version, id))) {
            Versions versions = versions(requests.apply(0));
            for (int version = versions.lowest(); version <= versions.highest(); version++) {
                kafka.exchanges().clear();
                ask(version, requests.apply(version));
                assertEquals(expected, errors());
            }
        }
    }

    /** The expected values are those of KRaftMetadataCache in Kafka's source. */
    @Test
    void onlyMetadataV0ReportsAnOfflineReplicaAsAnError() throws IOException {
        kafka.topic("old").create(1);
        kafka.stopBroker(2);

        var v0 = ((MetadataResponse)
                        ask(0, new MetadataRequestBuilder().topics(List.of()).build()))
                .topics()
                .get(0)
                .partitions()
                .get(0);
        var v1 = ((MetadataResponse)
                        ask(1, new MetadataRequestBuilder().topics(null).build()))
                .topics()
                .get(0)
                .partitions()
                .get(0);

        assertEquals(KafkaError.REPLICA_NOT_AVAILABLE.code(), v0.errorCode());
        assertEquals(List.of(1), v0.replicaNodes());
        assertEquals(KafkaError.NONE.code(), v1.errorCode());
        assertEquals(List.of(1, 2), v1.replicaNodes());
    }

    @Test
    void transactionsWorkInEveryVersion() throws IOException {
        kafka.topic("old").create(1);
        kafka.moveTransactions("id", 1);
        ask(
                0,
                new InitProducerIdRequestBuilder()
                        .transactionalId("id")
                        .transactionTimeoutMs(1000)
                        .build());
        kafka.exchanges().clear();
        for (int version = 0; version <= 4; version++) {
            var topics = List.of(new AddPartitionsToTxnRequest_AddPartitionsToTxnTopicBuilder()
                    .name("old")
                    .partitions(List.of(0))
                    .build());
            var many = new AddPartitionsToTxnRequest_AddPartitionsToTxnTransactionBuilder()
                    .transactionalId("id")
                    .topics(topics)
                    .build();
            ask(
                    version,
                    version < 4
                            ? new AddPartitionsToTxnRequestBuilder()
                                    .v3AndBelowTransactionalId("id")
                                    .v3AndBelowTopics(topics)
                                    .build()
                            : new AddPartitionsToTxnRequestBuilder()
                                    .transactions(List.of(many))
                                    .build());
            ask(
                    version,
                    new AddOffsetsToTxnRequestBuilder()
                            .transactionalId("id")
                            .groupId("group")
                            .build());
            ask(
                    version,
                    new EndTxnRequestBuilder()
                            .transactionalId("id")
                            .committed(true)
                            .build());
        }

        kafka.exchanges().forEach(exchange -> assertEquals(Set.of(), exchange.errors(), exchange.toString()));
    }
}
