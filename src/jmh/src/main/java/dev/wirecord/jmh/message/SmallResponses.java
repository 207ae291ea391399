package dev.wirecord.jmh.message;

import dev.wirecord.kafka.ConsumerGroupHeartbeatResponse;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponse.FetchableTopicResponse;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.FindCoordinatorResponse;
import dev.wirecord.kafka.FindCoordinatorResponse.Coordinator;
import dev.wirecord.kafka.FindCoordinatorResponseBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.ListOffsetsResponse;
import dev.wirecord.kafka.ListOffsetsResponse.ListOffsetsPartitionResponse;
import dev.wirecord.kafka.ListOffsetsResponse.ListOffsetsTopicResponse;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseBroker;
import dev.wirecord.kafka.MetadataResponse.MetadataResponsePartition;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import dev.wirecord.kafka.OffsetCommitResponse;
import dev.wirecord.kafka.OffsetCommitResponse.OffsetCommitResponsePartition;
import dev.wirecord.kafka.OffsetCommitResponse.OffsetCommitResponseTopic;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponse.TopicProduceResponse;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.Uuids;
import java.util.List;

/** Successful responses to {@link SmallRequests}, from a cluster of three brokers. */
final class SmallResponses {

    private static final TaggedFields NO_TAGS = TaggedFields.EMPTY;
    private static final short NO_ERROR = 0;
    private static final int OPERATIONS_OMITTED = Integer.MIN_VALUE;

    private SmallResponses() {}

    static ProduceResponse produce(Draw draw) {
        var partition = new ProduceResponse_PartitionProduceResponseBuilder()
                .index(draw.below(12))
                .baseOffset(draw.offset())
                .logStartOffset(draw.offset())
                .build();
        var topic = new TopicProduceResponse("", draw.uuid(), List.of(partition), NO_TAGS);
        return new ProduceResponse(List.of(topic), 0, List.of(), NO_TAGS);
    }

    static FetchResponse fetch(Draw draw) {
        var partition = new FetchResponse_PartitionDataBuilder()
                .partitionIndex(draw.below(12))
                .highWatermark(draw.offset())
                .lastStableOffset(draw.offset())
                .logStartOffset(draw.offset())
                .abortedTransactions(null)
                .records(draw.records(100 + draw.below(200)))
                .build();
        var topic = new FetchableTopicResponse("", draw.uuid(), List.of(partition), NO_TAGS);
        return new FetchResponse(0, NO_ERROR, draw.below(1_000_000), List.of(topic), List.of(), NO_TAGS);
    }

    static HeartbeatResponse heartbeat() {
        return new HeartbeatResponse(0, NO_ERROR, NO_TAGS);
    }

    static ConsumerGroupHeartbeatResponse consumerGroupHeartbeat(Draw draw) {
        return new ConsumerGroupHeartbeatResponse(
                0, NO_ERROR, null, draw.string(22), draw.below(100), 5_000, null, NO_TAGS);
    }

    static OffsetCommitResponse offsetCommit(Draw draw) {
        var partition = new OffsetCommitResponsePartition(draw.below(12), NO_ERROR, NO_TAGS);
        var topic = new OffsetCommitResponseTopic(draw.name(), Uuids.ZERO, List.of(partition), NO_TAGS);
        return new OffsetCommitResponse(0, List.of(topic), NO_TAGS);
    }

    static ListOffsetsResponse listOffsets(Draw draw) {
        var partition = new ListOffsetsPartitionResponse(
                draw.below(12), NO_ERROR, -1L, draw.offset(), draw.below(100), NO_TAGS);
        var topic = new ListOffsetsTopicResponse(draw.name(), List.of(partition), NO_TAGS);
        return new ListOffsetsResponse(0, List.of(topic), NO_TAGS);
    }

    static MetadataResponse metadata(Draw draw) {
        List<Integer> replicas = List.of(0, 1, 2);
        var brokers =
                Draw.list(replicas.size(), id -> new MetadataResponseBroker(id, draw.name(), 9092, null, NO_TAGS));
        var partition = new MetadataResponsePartition(
                NO_ERROR, 0, draw.below(3), draw.below(100), replicas, replicas, List.of(), NO_TAGS);
        var topic = new MetadataResponseTopic(
                NO_ERROR, draw.name(), draw.uuid(), false, List.of(partition), OPERATIONS_OMITTED, NO_TAGS);
        return new MetadataResponse(
                0, brokers, draw.string(22), 0, List.of(topic), OPERATIONS_OMITTED, NO_ERROR, NO_TAGS);
    }

    static FindCoordinatorResponse findCoordinator(Draw draw) {
        var coordinator = new Coordinator(draw.name(), draw.below(3), draw.name(), 9092, NO_ERROR, "", NO_TAGS);
        return new FindCoordinatorResponseBuilder()
                .coordinators(List.of(coordinator))
                .build();
    }
}
