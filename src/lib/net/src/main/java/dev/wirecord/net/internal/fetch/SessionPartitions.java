package dev.wirecord.net.internal.fetch;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that the latest Fetch or ShareFetch of a connection is for. A request that continues a session names only those
 * that changed (KIP-227), and a rule can be added at any time, so every request is tracked.
 */
public final class SessionPartitions {

    /** Far above what a broker's session cache holds for one consumer. */
    private static final int MAX_PARTITIONS = 100_000;

    private final Map<TopicKey, Set<Integer>> partitions = new HashMap<>();
    private int count;

    /**
     * A full request that has not been applied yet. Clients without sessions send only those, and no rule may ever need
     * the partitions.
     */
    private @Nullable FetchRequest deferred;

    public void update(FetchRequest request) {
        if (request.sessionEpoch() <= 0) {
            deferred = request;
        } else {
            applyDeferred();
            apply(request);
        }
    }

    private void applyDeferred() {
        if (deferred != null) {
            apply(deferred);
            deferred = null;
        }
    }

    private void apply(FetchRequest request) {
        begin(request.sessionEpoch());
        for (FetchRequest.FetchTopic topic : request.topics()) {
            TopicKey key = new TopicKey(topic.topic(), topic.topicId());
            topic.partitions().forEach(partition -> add(key, partition.partition()));
        }
        for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            remove(new TopicKey(topic.topic(), topic.topicId()), topic.partitions());
        }
    }

    public void update(ShareFetchRequest request) {
        begin(request.shareSessionEpoch());
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            TopicKey key = TopicKey.of(topic.topicId());
            topic.partitions().forEach(partition -> add(key, partition.partitionIndex()));
        }
        for (ShareFetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            remove(TopicKey.of(topic.topicId()), topic.partitions());
        }
    }

    private void begin(int epoch) {
        if (epoch <= 0) {
            partitions.clear();
            count = 0;
        }
    }

    private void add(TopicKey topic, int partition) {
        if (count < MAX_PARTITIONS
                && partitions.computeIfAbsent(topic, any -> new HashSet<>()).add(partition)) {
            count++;
        }
    }

    private void remove(TopicKey topic, List<Integer> forgotten) {
        Set<Integer> known = partitions.get(topic);
        if (known != null) {
            forgotten.forEach(partition -> count -= known.remove(partition) ? 1 : 0);
            if (known.isEmpty()) {
                partitions.remove(topic);
            }
        }
    }

    /** Returns a view that the next request changes. */
    public Map<TopicKey, Set<Integer>> byTopic() {
        applyDeferred();
        return Collections.unmodifiableMap(partitions);
    }
}
