package dev.wirecord.junit;

import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import dev.wirecord.kafka.ShareFetchResponse_AcquiredRecordsBuilder;
import dev.wirecord.kafka.ShareFetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchResponse_ShareFetchableTopicResponseBuilder;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Predicate;

/** Shortens Fetch and ShareFetch responses. The consumer gets the omitted records with a later fetch. */
final class FirstRecord {

    private FirstRecord() {}

    /** Returns a response in which the partitions that meet a condition have only their first record, and the others none. */
    static Object keep(Object response, Predicate<TopicPartition> condition, MockProbe probe) {
        if (response instanceof FetchResponse fetch) {
            return FetchResponseBuilder.from(fetch)
                    .responses(fetch.responses().stream()
                            .map(topic -> FetchResponse_FetchableTopicResponseBuilder.from(topic)
                                    .partitions(topic.partitions().stream()
                                            .map(data -> shorten(
                                                    data,
                                                    condition.test(Partitions.of(
                                                            topic.topic(),
                                                            topic.topicId(),
                                                            data.partitionIndex(),
                                                            probe))))
                                            .toList())
                                    .build())
                            .toList())
                    .build();
        }
        ShareFetchResponse fetch = (ShareFetchResponse) response;
        return ShareFetchResponseBuilder.from(fetch)
                .responses(fetch.responses().stream()
                        .map(topic -> ShareFetchResponse_ShareFetchableTopicResponseBuilder.from(topic)
                                .partitions(topic.partitions().stream()
                                        .map(data -> shorten(
                                                data,
                                                condition.test(Partitions.of(
                                                        "", topic.topicId(), data.partitionIndex(), probe))))
                                        .toList())
                                .build())
                        .toList())
                .build();
    }

    private static FetchResponse.PartitionData shorten(FetchResponse.PartitionData data, boolean keepsFirst) {
        Records records = Objects.requireNonNullElse(data.records(), Records.EMPTY);
        return FetchResponse_PartitionDataBuilder.from(data)
                .records(keepsFirst ? first(records) : Records.EMPTY)
                .build();
    }

    /** Keeps the markers before the first record, because they end the aborted transactions that the response lists. */
    private static Records first(Records records) {
        for (RecordBatch batch : records) {
            if (!batch.isControl() && batch.recordCount() > 0) {
                Record first = batch.iterator().next();
                Records shortened = RecordBatchBuilder.like(batch)
                        .lastOffset(first.offset())
                        .keep(first)
                        .build();
                return Records.of(ByteBuffer.allocate(batch.position() + shortened.sizeInBytes())
                        .put(records.slice(0, batch.position()).buffer())
                        .put(shortened.buffer())
                        .flip());
            }
        }
        return records;
    }

    private static ShareFetchResponse.PartitionData shorten(ShareFetchResponse.PartitionData data, boolean keepsFirst) {
        return ShareFetchResponse_PartitionDataBuilder.from(data)
                .acquiredRecords(data.acquiredRecords().stream()
                        .limit(keepsFirst ? 1 : 0)
                        .map(range -> ShareFetchResponse_AcquiredRecordsBuilder.from(range)
                                .lastOffset(range.firstOffset())
                                .build())
                        .toList())
                .build();
    }
}
