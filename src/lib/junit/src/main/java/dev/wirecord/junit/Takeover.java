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
import java.util.stream.Stream;

/** The partitions that the other member of a rolling deployment takes from a consumer. */
record Takeover(MockProbe probe, String groupId, Set<TopicPartition> partitions) {

    /**
     * Selects every second partition number, starting with those that have records in process, so that the consumer both loses
     * and keeps some of them. Equal numbers stay together, because consumers of co-partitioned topics rely on that.
     */
    static Takeover ofHalf(MockProbe probe, String groupId, String clientId, Set<TopicPartition> inProcess) {
        Set<TopicPartition> assigned = group(probe, groupId)
                .map(group -> group.assignments().getOrDefault(clientId, Set.of()))
                .orElse(Set.of());
        List<Integer> numbers = Stream.of(inProcess, assigned)
                .flatMap(some -> some.stream()
                        .filter(assigned::contains)
                        .map(TopicPartition::partition)
                        .sorted())
                .distinct()
                .toList();
        return new Takeover(
                probe,
                groupId,
                assigned.stream()
                        .filter(each -> numbers.indexOf(each.partition()) % 2 == 0)
                        .collect(Collectors.toUnmodifiableSet()));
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
