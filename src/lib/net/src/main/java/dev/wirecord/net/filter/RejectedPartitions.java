package dev.wirecord.net.filter;

import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequest.FetchTopic;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchPartitionBuilder;
import dev.wirecord.kafka.ShareFetchRequest_FetchTopicBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that are in a client's share session but not in the broker's, because they were rejected. The client names a
 * partition only once, so they are added to its next request and authorized again. Thread-safe.
 */
final class RejectedPartitions {

    /** A client chooses them, and each one makes every later response larger. */
    private static final int MAX_PARTITIONS = 10_000;

    private final Map<UUID, Set<Integer>> partitions = new LinkedHashMap<>();
    private int count;
    private @Nullable String groupId;
    private @Nullable String memberId;

    /** Notes the partitions of the rejected topics of a request. */
    synchronized void add(Request request, Predicate<UUID> isRejected) {
        ShareFetchRequest fetch =
                (ShareFetchRequest) request.with(Codecs.CATALOG).body();
        groupId = fetch.groupId();
        memberId = fetch.memberId();
        for (FetchTopic topic : fetch.topics()) {
            if (isRejected.test(topic.topicId())) {
                for (int i = 0; i < topic.partitions().size() && count < MAX_PARTITIONS; i++, count++) {
                    partitions
                            .computeIfAbsent(topic.topicId(), id -> new LinkedHashSet<>())
                            .add(topic.partitions().get(i).partitionIndex());
                }
            }
        }
        removeForgotten(fetch);
    }

    /** Moves the noted partitions into a request that continues their session. */
    synchronized Request moveInto(Request request) {
        if (partitions.isEmpty()) {
            count = 0;
            return request;
        }
        Request plain = request.with(Codecs.CATALOG);
        ShareFetchRequest fetch = (ShareFetchRequest) plain.body();
        removeForgotten(fetch);
        boolean continues = fetch.shareSessionEpoch() > 0
                && Objects.equals(groupId, fetch.groupId())
                && Objects.equals(memberId, fetch.memberId());
        Request result = continues
                ? plain.withBody(ShareFetchRequestBuilder.from(fetch)
                                .topics(addTo(fetch.topics()))
                                .build())
                        .with(request.codecs())
                : request;
        partitions.clear();
        count = 0;
        return result;
    }

    private void removeForgotten(ShareFetchRequest fetch) {
        for (ShareFetchRequest.ForgottenTopic topic : fetch.forgottenTopicsData()) {
            partitions.computeIfPresent(topic.topicId(), (id, indexes) -> {
                topic.partitions().forEach(indexes::remove);
                return indexes.isEmpty() ? null : indexes;
            });
        }
    }

    private List<FetchTopic> addTo(List<FetchTopic> named) {
        List<FetchTopic> topics = new ArrayList<>();
        for (FetchTopic topic : named) {
            Set<Integer> indexes = partitions.remove(topic.topicId());
            topics.add(indexes == null ? topic : addTo(topic, indexes));
        }
        partitions.forEach((id, indexes) -> topics.add(
                addTo(new ShareFetchRequest_FetchTopicBuilder().topicId(id).build(), indexes)));
        return topics;
    }

    private static FetchTopic addTo(FetchTopic topic, Set<Integer> indexes) {
        topic.partitions().forEach(partition -> indexes.remove(partition.partitionIndex()));
        var added = indexes.stream()
                .map(index -> new ShareFetchRequest_FetchPartitionBuilder()
                        .partitionIndex(index)
                        .build());
        return ShareFetchRequestBuilder.change(topic)
                .partitions(Stream.concat(topic.partitions().stream(), added).toList())
                .build();
    }
}
