package dev.wirecord.jmh.message;

import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponse.EpochEndOffset;
import dev.wirecord.kafka.FetchResponse.FetchableTopicResponse;
import dev.wirecord.kafka.FetchResponse.LeaderIdAndEpoch;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.kafka.FetchResponse.SnapshotId;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequest.PartitionProduceData;
import dev.wirecord.kafka.ProduceRequest.TopicProduceData;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.type.TaggedFields;
import dev.wirecord.type.Uuids;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;

/** What carries records, and what a broker answers when it has none. */
public final class PayloadMessages {

    private static final EpochEndOffset NO_EPOCH = new EpochEndOffset(-1, -1L, TaggedFields.EMPTY);
    private static final LeaderIdAndEpoch NO_LEADER = new LeaderIdAndEpoch(-1, -1, TaggedFields.EMPTY);
    private static final SnapshotId NO_SNAPSHOT = new SnapshotId(-1L, -1, TaggedFields.EMPTY);

    private static final UUID TOPIC_ID = new UUID(17, 4);

    /** The producer's default {@code batch.size}. */
    private static final int FULL_BATCH = 16_384;

    private PayloadMessages() {}

    /** A Produce request: 10 topics of 10 partitions with 1 KiB of records each. */
    public static ProduceRequest produce(Draw draw) {
        IntFunction<PartitionProduceData> partition =
                i -> new PartitionProduceData(i, draw.records(1024), TaggedFields.EMPTY);
        IntFunction<TopicProduceData> topic =
                i -> new TopicProduceData(draw.name(), Uuids.ZERO, Draw.list(10, partition), TaggedFields.EMPTY);
        return new ProduceRequest(null, (short) -1, 30_000, Draw.list(10, topic), TaggedFields.EMPTY);
    }

    /** Returns a Produce request for one topic, identified by id, with 16 KiB of records per partition. */
    public static ProduceRequest produceById(Draw draw, int partitions) {
        List<PartitionProduceData> data =
                Draw.list(partitions, i -> new PartitionProduceData(i, draw.records(FULL_BATCH), TaggedFields.EMPTY));
        TopicProduceData topic = new TopicProduceData("", TOPIC_ID, data, TaggedFields.EMPTY);
        return new ProduceRequest(null, (short) -1, 30_000, List.of(topic), TaggedFields.EMPTY);
    }

    /** A Produce response: 10 topics of 10 partitions without errors. */
    public static ProduceResponse produced(Draw draw) {
        IntFunction<ProduceResponse.PartitionProduceResponse> partition =
                i -> new ProduceResponse_PartitionProduceResponseBuilder()
                        .index(i)
                        .baseOffset(draw.offset())
                        .build();
        IntFunction<ProduceResponse.TopicProduceResponse> topic = i -> new ProduceResponse_TopicProduceResponseBuilder()
                .name(draw.name())
                .partitionResponses(Draw.list(10, partition))
                .build();
        return new ProduceResponseBuilder().responses(Draw.list(10, topic)).build();
    }

    /** A Fetch response: 10 topics of 10 partitions with 4 KiB of records each. */
    public static FetchResponse fetch(Draw draw) {
        return fetch(draw, i -> fetched(draw, i, 4096));
    }

    /** Returns a Fetch response for one topic, identified by id, with 16 KiB of records per partition. */
    public static FetchResponse fetchById(Draw draw, int partitions) {
        List<PartitionData> data = Draw.list(partitions, i -> fetched(draw, i, FULL_BATCH));
        FetchableTopicResponse topic = new FetchableTopicResponse("", TOPIC_ID, data, TaggedFields.EMPTY);
        return new FetchResponse(0, (short) 0, draw.below(1_000_000), List.of(topic), List.of(), TaggedFields.EMPTY);
    }

    private static PartitionData fetched(Draw draw, int partition, int recordBytes) {
        return new PartitionData(
                partition,
                (short) 0,
                draw.offset(),
                draw.offset(),
                draw.offset(),
                NO_EPOCH,
                NO_LEADER,
                NO_SNAPSHOT,
                null,
                -1,
                draw.records(recordBytes),
                TaggedFields.EMPTY);
    }

    /** A Fetch response whose 100 partitions have moved: three tagged fields each, and no records. */
    public static FetchResponse moved(Draw draw) {
        return fetch(
                draw,
                i -> new PartitionData(
                        i,
                        (short) 6,
                        draw.offset(),
                        draw.offset(),
                        draw.offset(),
                        new EpochEndOffset(draw.below(100), draw.offset(), TaggedFields.EMPTY),
                        new LeaderIdAndEpoch(draw.below(10), draw.below(100), TaggedFields.EMPTY),
                        new SnapshotId(draw.offset(), draw.below(100), TaggedFields.EMPTY),
                        List.of(),
                        -1,
                        null,
                        TaggedFields.EMPTY));
    }

    private static FetchResponse fetch(Draw draw, IntFunction<PartitionData> partition) {
        IntFunction<FetchableTopicResponse> topic =
                i -> new FetchableTopicResponse(draw.name(), Uuids.ZERO, Draw.list(10, partition), TaggedFields.EMPTY);
        return new FetchResponse(
                0, (short) 0, draw.below(1_000_000), Draw.list(10, topic), List.of(), TaggedFields.EMPTY);
    }
}
