package dev.wirecord.junit;

import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.record.Records;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The records of one partition in a Fetch or ShareFetch response.
 *
 * @param start the first offset; that of the first batch, so it can precede the fetch offset
 * @param end the offset after the last record
 * @param count the number of records
 */
record Delivery(TopicPartition partition, long start, long end, long count) {

    /** Returns the deliveries of a response; empty if it has no records. */
    static List<Delivery> in(Object response, MockProbe probe) {
        List<Delivery> found = new ArrayList<>();
        if (response instanceof FetchResponse fetch) {
            for (FetchResponse.FetchableTopicResponse topic : fetch.responses()) {
                for (FetchResponse.PartitionData data : topic.partitions()) {
                    Records records = Objects.requireNonNullElse(data.records(), Records.EMPTY);
                    List<Range> ranges = new ArrayList<>();
                    records.forEach(batch ->
                            ranges.add(new Range(batch.baseOffset(), batch.lastOffset(), batch.recordCount())));
                    if (!ranges.isEmpty()) {
                        found.add(of(
                                Partitions.of(topic.topic(), topic.topicId(), data.partitionIndex(), probe), ranges));
                    }
                }
            }
        } else if (response instanceof ShareFetchResponse fetch) {
            for (ShareFetchResponse.ShareFetchableTopicResponse topic : fetch.responses()) {
                for (ShareFetchResponse.PartitionData data : topic.partitions()) {
                    List<Range> ranges = data.acquiredRecords().stream()
                            .map(range -> new Range(
                                    range.firstOffset(),
                                    range.lastOffset(),
                                    range.lastOffset() - range.firstOffset() + 1))
                            .toList();
                    if (!ranges.isEmpty()) {
                        found.add(of(Partitions.of("", topic.topicId(), data.partitionIndex(), probe), ranges));
                    }
                }
            }
        }
        return found;
    }

    private record Range(long first, long last, long count) {}

    private static Delivery of(TopicPartition partition, List<Range> ranges) {
        return new Delivery(
                partition,
                ranges.get(0).first(),
                ranges.get(ranges.size() - 1).last() + 1,
                ranges.stream().mapToLong(Range::count).sum());
    }
}
