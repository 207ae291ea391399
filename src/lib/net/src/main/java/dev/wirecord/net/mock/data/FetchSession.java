package dev.wirecord.net.mock.data;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An incremental fetch session (KIP-227): later requests list only changed partitions, and responses omit unchanged
 * ones.
 */
final class FetchSession {

    /** The offsets last sent to the consumer. */
    private record SentOffsets(long highWatermark, long logStart) {}

    private final int id;
    private final boolean usesTopicIds;
    private final Map<FetchTarget.Key, FetchTarget> targets = new LinkedHashMap<>();
    private final Map<FetchTarget.Key, SentOffsets> sent = new HashMap<>();
    private int epoch = 1;

    FetchSession(int id, boolean usesTopicIds, List<FetchTarget> targets) {
        this.id = id;
        this.usesTopicIds = usesTopicIds;
        targets.forEach(target -> this.targets.put(target.key(), target));
    }

    int id() {
        return id;
    }

    /** Applies the next incremental request, and returns NONE or the session error. */
    KafkaError proceed(FetchRequest request, boolean withTopicIds, List<FetchTarget> changed) {
        if (request.sessionEpoch() != epoch) {
            return KafkaError.INVALID_FETCH_SESSION_EPOCH;
        }
        if (withTopicIds != usesTopicIds) {
            return KafkaError.FETCH_SESSION_TOPIC_ID_ERROR;
        }
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        changed.forEach(target -> targets.put(target.key(), target));
        request.forgottenTopicsData()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    FetchTarget.Key key = new FetchTarget.Key(topic.topic(), topic.topicId(), partition);
                    targets.remove(key);
                    sent.remove(key);
                }));
        return KafkaError.NONE;
    }

    boolean isEmpty() {
        return targets.isEmpty();
    }

    /** Returns the session's partitions, with those that last returned records at the end. */
    List<FetchTarget> targets() {
        return new ArrayList<>(targets.values());
    }

    /** Returns whether the response must include a partition, because it has changed since the last one. */
    boolean hasChanged(FetchTarget.Key key, PartitionData result) {
        boolean failed = result.errorCode() != KafkaError.NONE.code();
        // After an error, the partition is included again as soon as it recovers.
        SentOffsets now = new SentOffsets(failed ? -1 : result.highWatermark(), result.logStartOffset());
        boolean hasRecords = !result.records().isEmpty();
        FetchTarget target = targets.get(key);
        if (hasRecords && target != null) {
            targets.remove(key);
            targets.put(key, target);
        }
        return !now.equals(sent.put(key, now))
                || failed
                || hasRecords
                || result.divergingEpoch().epoch() >= 0;
    }
}
