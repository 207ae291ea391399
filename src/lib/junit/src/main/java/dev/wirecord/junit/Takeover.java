package dev.wirecord.junit;

import dev.wirecord.net.MockRecord;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedGroup;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.record.Record;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The partitions that the other member of a rolling deployment takes from a consumer. */
record Takeover(MockProbe probe, String groupId, Set<TopicPartition> partitions) {

    /**
     * Selects every second of the consumer's partition numbers. Equal numbers stay together, because consumers of co-partitioned
     * topics rely on that.
     *
     * @param half 0 to start with the lowest number, and 1 with the next. A single number is in both halves
     */
    static Takeover ofHalf(MockProbe probe, String groupId, String clientId, int half) {
        Set<TopicPartition> assigned = assigned(probe, groupId, clientId);
        List<Integer> numbers = numbers(assigned);
        return new Takeover(
                probe,
                groupId,
                assigned.stream()
                        .filter(each -> numbers.size() == 1 || numbers.indexOf(each.partition()) % 2 == half)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns whether the two halves of a consumer's partitions differ. */
    static boolean hasTwoHalves(MockProbe probe, String groupId, String clientId) {
        return numbers(assigned(probe, groupId, clientId)).size() > 1;
    }

    private static Set<TopicPartition> assigned(MockProbe probe, String groupId, String clientId) {
        return group(probe, groupId)
                .map(group -> group.assignments().getOrDefault(clientId, Set.of()))
                .orElse(Set.of());
    }

    private static List<Integer> numbers(Set<TopicPartition> partitions) {
        return partitions.stream()
                .map(TopicPartition::partition)
                .distinct()
                .sorted()
                .toList();
    }

    static Optional<ObservedGroup> group(MockProbe probe, String groupId) {
        return probe.groups().stream()
                .filter(group -> group.id().equals(groupId))
                .findFirst();
    }

    /** Returns whether the real members have all of the partitions. */
    boolean isReturned() {
        return group(probe, groupId).stream()
                .flatMap(group -> group.assignments().values().stream())
                .flatMap(Set::stream)
                .collect(Collectors.toSet())
                .containsAll(partitions);
    }

    /** Returns whether the partitions have records after the group's committed offsets. */
    boolean hasLag() {
        return partitions.stream().anyMatch(each -> !uncommitted(each).isEmpty());
    }

    /** Commits half of the uncommitted records. The rest shows where the consumer resumes. */
    void consume(OtherMember member) {
        for (TopicPartition partition : partitions.stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .toList()) {
            List<Record> records = uncommitted(partition);
            for (Record record : records.subList(0, (records.size() + 1) / 2)) {
                probe.commit(groupId, partition, record.offset() + 1);
                member.add(partition.topic(), new MockRecord(partition.partition(), record));
            }
        }
    }

    private List<Record> uncommitted(TopicPartition partition) {
        return probe.committedRecords(
                partition,
                group(probe, groupId)
                        .map(group -> group.offsets().get(partition))
                        .orElse(0L));
    }
}
