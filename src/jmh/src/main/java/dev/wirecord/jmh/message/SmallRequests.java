package dev.wirecord.jmh.message;

import dev.wirecord.kafka.ConsumerGroupHeartbeatRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequest.FetchPartition;
import dev.wirecord.kafka.FetchRequest.FetchTopic;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FindCoordinatorRequest;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.ListOffsetsRequest;
import dev.wirecord.kafka.ListOffsetsRequest.ListOffsetsPartition;
import dev.wirecord.kafka.ListOffsetsRequest.ListOffsetsTopic;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequest.MetadataRequestTopic;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestTopic;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest.PartitionProduceData;
import dev.wirecord.kafka.ProduceRequest.TopicProduceData;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.Uuids;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests of a client in steady state that uses one partition. */
final class SmallRequests {

    private static final TaggedFields NO_TAGS = TaggedFields.EMPTY;

    private SmallRequests() {}

    static ProduceRequest produce(Draw draw) {
        var partition = new PartitionProduceData(draw.below(12), draw.records(100 + draw.below(200)), NO_TAGS);
        var topic = new TopicProduceData("", draw.uuid(), List.of(partition), NO_TAGS);
        return new ProduceRequest(null, (short) -1, 30_000, List.of(topic), NO_TAGS);
    }

    static FetchRequest fetch(Draw draw) {
        var partition = new FetchPartition(
                draw.below(12), draw.below(100), draw.offset(), -1, -1L, 1 << 20, Uuids.ZERO, Long.MAX_VALUE, NO_TAGS);
        return new FetchRequestBuilder()
                .maxWaitMs(500)
                .minBytes(1)
                .maxBytes(50 << 20)
                .sessionId(draw.below(1_000_000))
                .sessionEpoch(draw.below(10_000))
                .topics(List.of(new FetchTopic("", draw.uuid(), List.of(partition), NO_TAGS)))
                .build();
    }

    static HeartbeatRequest heartbeat(Draw draw) {
        return new HeartbeatRequest(draw.name(), draw.below(100), draw.string(36), instanceId(draw), NO_TAGS);
    }

    /** Returns a heartbeat without changes, in which the optional fields are null. */
    static ConsumerGroupHeartbeatRequest consumerGroupHeartbeat(Draw draw) {
        return new ConsumerGroupHeartbeatRequest(
                draw.name(),
                draw.string(22),
                draw.below(100),
                instanceId(draw),
                null,
                -1,
                null,
                null,
                null,
                null,
                NO_TAGS);
    }

    static OffsetCommitRequest offsetCommit(Draw draw) {
        var partition = new OffsetCommitRequestPartition(draw.below(12), draw.offset(), draw.below(100), "", NO_TAGS);
        var topic = new OffsetCommitRequestTopic(draw.name(), Uuids.ZERO, List.of(partition), NO_TAGS);
        return new OffsetCommitRequest(
                draw.name(), draw.below(100), draw.string(36), instanceId(draw), -1L, List.of(topic), NO_TAGS);
    }

    static ListOffsetsRequest listOffsets(Draw draw) {
        var partition = new ListOffsetsPartition(draw.below(12), draw.below(100), -1L - draw.below(2), NO_TAGS);
        var topic = new ListOffsetsTopic(draw.name(), List.of(partition), NO_TAGS);
        return new ListOffsetsRequest(-1, (byte) 0, List.of(topic), 30_000, NO_TAGS);
    }

    static MetadataRequest metadata(Draw draw) {
        var topic = new MetadataRequestTopic(Uuids.ZERO, draw.name(), NO_TAGS);
        return new MetadataRequest(List.of(topic), true, false, false, NO_TAGS);
    }

    static FindCoordinatorRequest findCoordinator(Draw draw) {
        return new FindCoordinatorRequest("", (byte) 0, List.of(draw.name()), NO_TAGS);
    }

    private static @Nullable String instanceId(Draw draw) {
        return draw.below(4) == 0 ? draw.name() : null;
    }
}
