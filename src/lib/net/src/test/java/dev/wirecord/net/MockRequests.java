package dev.wirecord.net;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.ConsumerGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.FetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.InitProducerIdRequest;
import dev.wirecord.kafka.InitProducerIdResponse;
import dev.wirecord.kafka.JoinGroupRequest;
import dev.wirecord.kafka.JoinGroupRequestBuilder;
import dev.wirecord.kafka.JoinGroupRequest_JoinGroupRequestProtocolBuilder;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataRequest_MetadataRequestTopicBuilder;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequestBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.OffsetCommitRequest_OffsetCommitRequestTopicBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_PartitionProduceDataBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareAcknowledgeRequestBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgePartitionBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgeTopicBuilder;
import dev.wirecord.kafka.ShareAcknowledgeRequest_AcknowledgementBatchBuilder;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.ShareGroupHeartbeatRequest;
import dev.wirecord.kafka.ShareGroupHeartbeatRequestBuilder;
import dev.wirecord.kafka.TxnOffsetCommitRequest;
import dev.wirecord.kafka.TxnOffsetCommitRequestBuilder;
import dev.wirecord.kafka.TxnOffsetCommitRequest_TxnOffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.TxnOffsetCommitRequest_TxnOffsetCommitRequestTopicBuilder;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Minimal requests for the mock's concurrency tests. All use partition 0. */
final class MockRequests {

    static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    /** Versions that identify topics by name and need no preparatory request. */
    private static final Map<Class<?>, Integer> VERSIONS = Map.ofEntries(
            Map.entry(MetadataRequest.class, 12),
            Map.entry(ProduceRequest.class, 12),
            Map.entry(FetchRequest.class, 12),
            Map.entry(OffsetCommitRequest.class, 8),
            Map.entry(JoinGroupRequest.class, 3),
            Map.entry(ListGroupsRequest.class, 4),
            Map.entry(ConsumerGroupHeartbeatRequest.class, 1),
            Map.entry(ShareGroupHeartbeatRequest.class, 1),
            Map.entry(ShareFetchRequest.class, 1),
            Map.entry(ShareAcknowledgeRequest.class, 1),
            Map.entry(InitProducerIdRequest.class, 4),
            Map.entry(TxnOffsetCommitRequest.class, 5),
            Map.entry(EndTxnRequest.class, 5),
            Map.entry(DeleteTopicsRequest.class, 5));

    private MockRequests() {}

    static KafkaConnection connect(MockBroker kafka, int broker, String clientId) {
        return KafkaConnection.to(kafka.address().split(",", -1)[broker - 1])
                .registry(REGISTRY)
                .clientId(clientId)
                .requestTimeout(TIMEOUT)
                .versions(VERSIONS.entrySet().stream()
                        .map(api -> new ApiVersionRange(
                                REGISTRY.codec(api.getKey()).apiKey(), api.getValue(), api.getValue()))
                        .toList())
                .open();
    }

    static MetadataRequest autoCreate(String topic) {
        return new MetadataRequestBuilder()
                .allowAutoTopicCreation(true)
                .topics(List.of(new MetadataRequest_MetadataRequestTopicBuilder()
                        .name(topic)
                        .build()))
                .build();
    }

    static ProduceRequestBuilder produce(String topic, RecordBatchBuilder batch, String value) {
        Records records = batch.append(System.currentTimeMillis(), null, value.getBytes(StandardCharsets.UTF_8))
                .build();
        return new ProduceRequestBuilder()
                .acks((short) -1)
                .topicData(List.of(new ProduceRequest_TopicProduceDataBuilder()
                        .name(topic)
                        .partitionData(List.of(new ProduceRequest_PartitionProduceDataBuilder()
                                .records(records)
                                .build()))
                        .build()));
    }

    static FetchRequest fetch(String topic, int minBytes, int maxWaitMs) {
        return new FetchRequestBuilder()
                .sessionEpoch(0)
                .minBytes(minBytes)
                .maxWaitMs(maxWaitMs)
                .topics(List.of(new FetchRequest_FetchTopicBuilder()
                        .topic(topic)
                        .partitions(List.of(new FetchRequest_FetchPartitionBuilder()
                                .partitionMaxBytes(1000)
                                .build()))
                        .build()))
                .build();
    }

    static OffsetCommitRequest commit(String group, String topic, long offset) {
        return new OffsetCommitRequestBuilder()
                .groupId(group)
                .topics(List.of(new OffsetCommitRequest_OffsetCommitRequestTopicBuilder()
                        .name(topic)
                        .partitions(List.of(new OffsetCommitRequest_OffsetCommitRequestPartitionBuilder()
                                .committedOffset(offset)
                                .build()))
                        .build()))
                .build();
    }

    static TxnOffsetCommitRequest commitInTransaction(
            String transactionalId, InitProducerIdResponse producer, String group, String topic) {
        return new TxnOffsetCommitRequestBuilder()
                .transactionalId(transactionalId)
                .producerId(producer.producerId())
                .producerEpoch(producer.producerEpoch())
                .groupId(group)
                .topics(List.of(new TxnOffsetCommitRequest_TxnOffsetCommitRequestTopicBuilder()
                        .name(topic)
                        .partitions(
                                List.of(new TxnOffsetCommitRequest_TxnOffsetCommitRequestPartitionBuilder().build()))
                        .build()))
                .build();
    }

    static JoinGroupRequest joinClassicGroup(String group, int rebalanceTimeoutMs) {
        return new JoinGroupRequestBuilder()
                .groupId(group)
                .sessionTimeoutMs(60_000)
                .rebalanceTimeoutMs(rebalanceTimeoutMs)
                .protocolType("test")
                .protocols(List.of(new JoinGroupRequest_JoinGroupRequestProtocolBuilder()
                        .name("range")
                        .build()))
                .build();
    }

    static ConsumerGroupHeartbeatRequest joinConsumerGroup(String group, String member, String topic) {
        return new ConsumerGroupHeartbeatRequestBuilder()
                .groupId(group)
                .memberId(member)
                .rebalanceTimeoutMs(1000)
                .subscribedTopicNames(List.of(topic))
                .topicPartitions(List.of())
                .build();
    }

    static ShareGroupHeartbeatRequest joinShareGroup(String group, String member, String topic) {
        return new ShareGroupHeartbeatRequestBuilder()
                .groupId(group)
                .memberId(member)
                .subscribedTopicNames(List.of(topic))
                .build();
    }

    static ShareFetchRequest shareFetch(String group, String member, UUID topicId) {
        return new ShareFetchRequestBuilder()
                .groupId(group)
                .memberId(member)
                .maxWaitMs(1)
                .maxRecords(1)
                .topics(List.of(new ShareFetchRequest_FetchTopicBuilder()
                        .topicId(topicId)
                        .partitions(List.of(new ShareFetchRequest_FetchPartitionBuilder().build()))
                        .build()))
                .build();
    }

    /** Accepts the record at offset 0. */
    static ShareAcknowledgeRequest accept(String group, String member, UUID topicId, int sessionEpoch) {
        var batch = new ShareAcknowledgeRequest_AcknowledgementBatchBuilder()
                .acknowledgeTypes(List.of((byte) 1))
                .build();
        return new ShareAcknowledgeRequestBuilder()
                .groupId(group)
                .memberId(member)
                .shareSessionEpoch(sessionEpoch)
                .topics(List.of(new ShareAcknowledgeRequest_AcknowledgeTopicBuilder()
                        .topicId(topicId)
                        .partitions(List.of(new ShareAcknowledgeRequest_AcknowledgePartitionBuilder()
                                .acknowledgementBatches(List.of(batch))
                                .build()))
                        .build()))
                .build();
    }
}
