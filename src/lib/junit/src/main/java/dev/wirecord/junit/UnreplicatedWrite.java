package dev.wirecord.junit;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_PartitionProduceResponseBuilder;
import dev.wirecord.kafka.ProduceResponse_TopicProduceResponseBuilder;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.Map;

/** The response of a leader that fails before any follower has copied the records of a request. */
final class UnreplicatedWrite {

    private UnreplicatedWrite() {}

    /** Returns a response that acknowledges all records at the log end, without writing them. */
    static ProduceResponse acknowledge(ProduceRequest request, MockProbe probe) {
        Map<TopicPartition, Long> ends = probe.endOffsets();
        return new ProduceResponseBuilder()
                .responses(request.topicData().stream()
                        .map(topic -> new ProduceResponse_TopicProduceResponseBuilder()
                                .name(topic.name())
                                .topicId(topic.topicId())
                                .partitionResponses(topic.partitionData().stream()
                                        .map(data -> new ProduceResponse_PartitionProduceResponseBuilder()
                                                .index(data.index())
                                                .baseOffset(ends.getOrDefault(
                                                        Partitions.of(
                                                                topic.name(), topic.topicId(), data.index(), probe),
                                                        0L))
                                                .build())
                                        .toList())
                                .build())
                        .toList())
                .build();
    }
}
