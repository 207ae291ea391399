package dev.wirecord.net.filter;

import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequest.AcknowledgementBatch;
import dev.wirecord.kafka.ShareFetchRequest.FetchPartition;
import dev.wirecord.kafka.ShareFetchRequest.FetchTopic;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_AcknowledgementBatchBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import dev.wirecord.kafka.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a record filter adds to the next ShareFetch request of a connection. It releases the records that it has withheld, whose
 * locks would otherwise stall their partition. A ShareAcknowledge request of its own would invalidate the client's session
 * epoch. Thread-safe.
 */
final class ShareSession {

    private record Withheld(
            @Nullable String groupId,
            @Nullable String memberId,
            Map<UUID, Map<Integer, List<AcquiredRecords>>> offsets,
            long deadlineNanos) {

        /** Epoch 0 opens a session and permits no acknowledgements; -1 closes it, which releases everything. */
        boolean canBeReleasedBy(ShareFetchRequest request) {
            return request.shareSessionEpoch() > 0
                    && Objects.equals(groupId, request.groupId())
                    && Objects.equals(memberId, request.memberId())
                    && System.nanoTime() - deadlineNanos < 0;
        }
    }

    private static final List<Byte> RELEASE = List.of((byte) 2);

    private @Nullable Withheld withheld;
    private int maxBytes = Integer.MAX_VALUE;

    /** Takes ownership of {@code offsets}, by topic id and partition. */
    synchronized void releaseLater(
            ShareFetchRequest request, Map<UUID, Map<Integer, List<AcquiredRecords>>> offsets, int lockTimeoutMs) {
        // Well before the locks expire: a release without a lock would also fail the client's acknowledgements.
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(lockTimeoutMs) / 2;
        withheld = new Withheld(request.groupId(), request.memberId(), offsets, deadline);
    }

    /**
     * Makes later responses fit into the filter's limit. Each release counts as a delivery attempt, so a record that is deferred
     * again and again would be archived without ever being delivered.
     *
     * @param usage the part of the limit that the last response used
     * @param passedBytes the compressed size of its batches that fitted
     */
    synchronized void adjustMaxBytes(double usage, int passedBytes) {
        if (usage >= 1) {
            maxBytes = Math.max(1, passedBytes / 2);
        } else if (usage > 0 && usage < 0.25) {
            maxBytes = (int) Math.min(Integer.MAX_VALUE, 2L * maxBytes);
        }
    }

    synchronized Request amend(Request request) {
        if (withheld == null && maxBytes == Integer.MAX_VALUE) {
            return request;
        }
        Request plain = request.with(Codecs.CATALOG);
        ShareFetchRequest body = (ShareFetchRequest) plain.body();
        ShareFetchRequestBuilder amended =
                ShareFetchRequestBuilder.from(body).maxBytes(Math.min(body.maxBytes(), maxBytes));
        if (withheld != null && withheld.canBeReleasedBy(body)) {
            amended.topics(withReleases(body.topics(), withheld.offsets()));
        }
        withheld = null;
        return plain.withBody(amended.build()).with(request.codecs());
    }

    private static List<FetchTopic> withReleases(
            List<FetchTopic> topics, Map<UUID, Map<Integer, List<AcquiredRecords>>> offsets) {
        List<FetchTopic> result = new ArrayList<>();
        for (FetchTopic topic : topics) {
            Map<Integer, List<AcquiredRecords>> partitions = offsets.remove(topic.topicId());
            result.add(partitions == null ? topic : withReleases(topic, partitions));
        }
        offsets.forEach((id, partitions) -> result.add(withReleases(
                new ShareFetchRequest_FetchTopicBuilder().topicId(id).build(), partitions)));
        return result;
    }

    private static FetchTopic withReleases(FetchTopic topic, Map<Integer, List<AcquiredRecords>> offsets) {
        List<FetchPartition> result = new ArrayList<>();
        for (FetchPartition partition : topic.partitions()) {
            List<AcquiredRecords> ranges = offsets.remove(partition.partitionIndex());
            result.add(ranges == null ? partition : withReleases(partition, ranges));
        }
        offsets.forEach((index, ranges) -> result.add(withReleases(
                new ShareFetchRequest_FetchPartitionBuilder()
                        .partitionIndex(index)
                        .build(),
                ranges)));
        return ShareFetchRequestBuilder.change(topic).partitions(result).build();
    }

    /** Sorts the batches, because brokers require ascending offsets. */
    private static FetchPartition withReleases(FetchPartition partition, List<AcquiredRecords> ranges) {
        Stream<AcknowledgementBatch> releases = ranges.stream()
                .map(range -> new ShareFetchRequest_AcknowledgementBatchBuilder()
                        .firstOffset(range.firstOffset())
                        .lastOffset(range.lastOffset())
                        .acknowledgeTypes(RELEASE)
                        .build());
        return ShareFetchRequestBuilder.change(partition)
                .acknowledgementBatches(Stream.concat(partition.acknowledgementBatches().stream(), releases)
                        .sorted(Comparator.comparingLong(AcknowledgementBatch::firstOffset))
                        .toList())
                .build();
    }
}
