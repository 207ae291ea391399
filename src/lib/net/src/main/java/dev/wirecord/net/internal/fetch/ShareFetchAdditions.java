package dev.wirecord.net.internal.fetch;

import static dev.wirecord.type.Changes.each;

import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequest.AcknowledgementBatch;
import dev.wirecord.kafka.ShareFetchRequest.FetchPartition;
import dev.wirecord.kafka.ShareFetchRequest.FetchTopic;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_AcknowledgementBatchBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.ShareFetchResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Partitions and acknowledgements that are added to a client's ShareFetch request. Not thread-safe. */
public final class ShareFetchAdditions {

    private static final List<Byte> RELEASE = List.of((byte) 2);

    private final Map<UUID, Map<Integer, List<AcknowledgementBatch>>> topics = new LinkedHashMap<>();

    /** Adds a partition, and returns its acknowledgements. */
    List<AcknowledgementBatch> add(UUID topicId, int partition) {
        return topics.computeIfAbsent(topicId, id -> new LinkedHashMap<>())
                .computeIfAbsent(partition, index -> new ArrayList<>());
    }

    /** Adds the release of acquired records, so that the broker delivers them again. */
    public void release(UUID topicId, int partition, ShareFetchResponse.AcquiredRecords range) {
        add(topicId, partition)
                .add(new ShareFetchRequest_AcknowledgementBatchBuilder()
                        .firstOffset(range.firstOffset())
                        .lastOffset(range.lastOffset())
                        .acknowledgeTypes(RELEASE)
                        .build());
    }

    /** Removes the partitions that a request takes out of its session. */
    void removeForgotten(ShareFetchRequest request) {
        for (ShareFetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            topic.partitions().forEach(partition -> remove(topic.topicId(), partition));
        }
    }

    private List<AcknowledgementBatch> remove(UUID topicId, int partition) {
        Map<Integer, List<AcknowledgementBatch>> partitions = topics.get(topicId);
        List<AcknowledgementBatch> removed = partitions == null ? null : partitions.remove(partition);
        if (partitions != null && partitions.isEmpty()) {
            topics.remove(topicId);
        }
        return removed == null ? List.of() : removed;
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns the request with all additions, and leaves none behind. */
    ShareFetchRequest moveInto(ShareFetchRequest request) {
        // The partitions that the request names come first, because it can have several entries for one topic.
        List<FetchTopic> acknowledged = each(request.topics(), this::withAcknowledgements);
        List<FetchTopic> result = new ArrayList<>(each(acknowledged, this::withPartitions));
        for (UUID id : List.copyOf(topics.keySet())) {
            result.add(withPartitions(
                    new ShareFetchRequest_FetchTopicBuilder().topicId(id).build()));
        }
        return ShareFetchRequestBuilder.from(request).topics(result).build();
    }

    private FetchTopic withAcknowledgements(FetchTopic topic) {
        return ShareFetchRequestBuilder.change(topic)
                .partitions(each(
                        topic.partitions(),
                        partition -> with(partition, remove(topic.topicId(), partition.partitionIndex()))))
                .build();
    }

    private FetchTopic withPartitions(FetchTopic topic) {
        Map<Integer, List<AcknowledgementBatch>> added = topics.remove(topic.topicId());
        if (added == null) {
            return topic;
        }
        List<FetchPartition> partitions = new ArrayList<>(topic.partitions());
        added.forEach((index, batches) -> partitions.add(with(
                new ShareFetchRequest_FetchPartitionBuilder()
                        .partitionIndex(index)
                        .build(),
                batches)));
        return ShareFetchRequestBuilder.change(topic).partitions(partitions).build();
    }

    /** Sorts the batches, because brokers require ascending offsets. */
    private static FetchPartition with(FetchPartition partition, List<AcknowledgementBatch> added) {
        if (added.isEmpty()) {
            return partition;
        }
        return ShareFetchRequestBuilder.change(partition)
                .acknowledgementBatches(Stream.concat(partition.acknowledgementBatches().stream(), added.stream())
                        .sorted(Comparator.comparingLong(AcknowledgementBatch::firstOffset))
                        .toList())
                .build();
    }
}
