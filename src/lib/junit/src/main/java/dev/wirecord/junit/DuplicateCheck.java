package dev.wirecord.junit;

import dev.wirecord.junit.Duplicate.Position;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds the duplicate writes of a run, and whether the test's assertions can have seen them. Thread-safe. */
final class DuplicateCheck {

    /**
     * The duplicates of a run, by {@linkplain Identities#key topic key}.
     *
     * @param seen the topics in which the test can have seen one
     * @param missed for each other topic, one whose original the test can have seen
     */
    record Result(Set<String> seen, Map<String, Duplicate> missed) {}

    private final MockProbe probe;
    private final Consumption consumption;
    private final Identities identities;
    private volatile Map<TopicPartition, Long> readEnds = Map.of();
    private volatile Map<TopicPartition, Long> deliveredEnds = Map.of();

    DuplicateCheck(MockProbe probe, Consumption consumption, Identities identities) {
        this.probe = probe;
        this.consumption = consumption;
        this.identities = identities;
    }

    /** Notes that the test reads or verifies the mock, and so can see all records. */
    void onRead() {
        readEnds = probe.endOffsets();
    }

    /** Notes that the test method has returned. */
    void onTestEnd() {
        deliveredEnds = consumption.deliveredEnds();
    }

    /** Returns the topics that have records, and no two equal ones. */
    Set<String> uniqueTopics() {
        Set<String> unique = new HashSet<>();
        probe.endOffsets().keySet().stream()
                .filter(partition -> !probe.committedRecords(partition, 0).isEmpty())
                .forEach(partition -> unique.add(identities.key(partition.topic())));
        Duplicate.findAll(probe).forEach(duplicate -> unique.remove(identities.key(duplicate.topic())));
        return unique;
    }

    /**
     * Returns the duplicates in the topics that had none in the clean run.
     *
     * @param hasFailedSend whether a send has failed although its record was written
     */
    Result check(Set<String> uniqueTopics, boolean hasFailedSend) {
        Set<String> seen = new HashSet<>();
        Map<String, Duplicate> missed = new HashMap<>();
        for (Duplicate found : Duplicate.findAll(probe)) {
            String topic = identities.key(found.topic());
            Duplicate duplicate = isVisible(found.original()) ? found : found.reversed();
            if (!uniqueTopics.contains(topic) || !isVisible(duplicate.original())) {
                continue;
            }
            if (isVisible(duplicate.copy())) {
                seen.add(topic);
            } else if (isCausedByFault(duplicate, hasFailedSend)) {
                missed.putIfAbsent(topic, duplicate);
            }
        }
        return new Result(seen, missed);
    }

    /** Tells a duplicate from a periodic record with a constant value, which the clean run may have written only once. */
    private boolean isCausedByFault(Duplicate duplicate, boolean hasFailedSend) {
        Position original = duplicate.original();
        Position copy = duplicate.copy();
        boolean isReprocessed = consumption.followsDelivery(original.partition(), original.offset())
                && consumption.followsRedelivery(copy.partition(), copy.offset());
        return duplicate.isRetry() || (isConsumed(original) && (hasFailedSend || isReprocessed));
    }

    private boolean isVisible(Position record) {
        return isConsumed(record) || record.offset() < readEnds.getOrDefault(record.partition(), 0L);
    }

    private boolean isConsumed(Position record) {
        return record.offset() < deliveredEnds.getOrDefault(record.partition(), 0L)
                && record.offset() < consumption.position(record.partition());
    }
}
