package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetFetchRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** Requests for partition 0 of topics. They have both the name and the id, so that a connection can send them in any version. */
final class TopicRequests {

    static final String GROUP = "billing";

    private TopicRequests() {}

    static <R> R send(KafkaConnection client, KafkaRequest<R> request) throws Exception {
        return client.send(request).get(1, MINUTES);
    }

    static KafkaError error(short code) {
        return KafkaError.of(code).orElseThrow();
    }

    static MetadataRequest metadata(String name) {
        return MetadataRequest.builder()
                .allowAutoTopicCreation(false)
                .topics(List.of(MetadataRequest.MetadataRequestTopic.builder()
                        .name(name)
                        .build()))
                .build();
    }

    static TopicPair describe(KafkaConnection client, String name) throws Exception {
        return new TopicPair(name, send(client, metadata(name)).topics().get(0).topicId());
    }

    static TopicPair createTopic(MockBroker kafka, String name) throws Exception {
        kafka.topic(name).create(1);
        try (KafkaConnection direct = KafkaConnection.open(kafka.address())) {
            return describe(direct, name);
        }
    }

    static TopicPair recreate(MockBroker kafka, String name) throws Exception {
        try (KafkaConnection direct = KafkaConnection.open(kafka.address())) {
            send(direct, delete(TopicFilters.named(name)));
        }
        return createTopic(kafka, name);
    }

    static List<String> storedValues(MockBroker kafka, String topic) {
        return kafka.topic(topic).records().stream().map(MockRecord::value).toList();
    }

    static DeleteTopicsRequest delete(TopicPair topic) {
        var state = DeleteTopicsRequest.DeleteTopicState.builder()
                .name(topic.hasId() ? null : topic.name())
                .topicId(topic.id())
                .build();
        return DeleteTopicsRequest.builder()
                .topics(List.of(state))
                .timeoutMs(30_000)
                .build();
    }

    static ProduceRequest produce(String value, TopicPair... topics) {
        var partition = ProduceRequest.PartitionProduceData.builder()
                .records(new RecordBatchBuilder()
                        .append(1, null, ByteBuffer.wrap(value.getBytes(UTF_8)))
                        .build())
                .build();
        return ProduceRequest.builder()
                .acks((short) 1)
                .topicData(Stream.of(topics)
                        .map(topic -> ProduceRequest.TopicProduceData.builder()
                                .name(topic.name())
                                .topicId(topic.id())
                                .partitionData(List.of(partition))
                                .build())
                        .toList())
                .build();
    }

    /** Sends a value to each topic, and returns their errors in the order of the response. */
    static List<KafkaError> produce(KafkaConnection client, String value, TopicPair... topics) throws Exception {
        return send(client, produce(value, topics)).responses().stream()
                .map(topic -> error(topic.partitionResponses().get(0).errorCode()))
                .toList();
    }

    static FetchRequest fetch(long offset, TopicPair... topics) {
        var partition = FetchRequest.FetchPartition.builder()
                .fetchOffset(offset)
                .partitionMaxBytes(1 << 20)
                .build();
        return FetchRequest.builder()
                .topics(Stream.of(topics)
                        .map(topic -> FetchRequest.FetchTopic.builder()
                                .topic(topic.name())
                                .topicId(topic.id())
                                .partitions(List.of(partition))
                                .build())
                        .toList())
                .build();
    }

    static OffsetCommitRequest commit(TopicPair topic, long offset) {
        var partition = OffsetCommitRequest.OffsetCommitRequestPartition.builder()
                .committedOffset(offset)
                .build();
        return OffsetCommitRequest.builder()
                .groupId(GROUP)
                .topics(List.of(OffsetCommitRequest.OffsetCommitRequestTopic.builder()
                        .name(topic.name())
                        .topicId(topic.id())
                        .partitions(List.of(partition))
                        .build()))
                .build();
    }

    /** Asks for the committed offsets of some topics, or of all if none is given. */
    static OffsetFetchRequest committed(TopicPair... topics) {
        var named = Stream.of(topics)
                .map(topic -> OffsetFetchRequest.OffsetFetchRequestTopics.builder()
                        .name(topic.name())
                        .topicId(topic.id())
                        .partitionIndexes(List.of(0))
                        .build())
                .toList();
        return OffsetFetchRequest.builder()
                .groups(List.of(OffsetFetchRequest.OffsetFetchRequestGroup.builder()
                        .groupId(GROUP)
                        .topics(named.isEmpty() ? null : named)
                        .build()))
                .build();
    }
}
