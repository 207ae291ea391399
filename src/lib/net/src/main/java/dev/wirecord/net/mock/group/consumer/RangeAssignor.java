package dev.wirecord.net.mock.group.consumer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Assigns each member a contiguous range of a topic's partitions, and the same range in topics of equal size. */
final class RangeAssignor implements Assignor {

    @Override
    public Map<String, Set<TopicIdPartition>> assign(List<Candidate> members) {
        Map<String, Set<TopicIdPartition>> assignment = new TreeMap<>();
        members.forEach(member -> assignment.put(member.id(), new TreeSet<>()));
        Set<ReadableTopic> topics =
                members.stream().flatMap(member -> member.topics().stream()).collect(Collectors.toSet());
        for (ReadableTopic topic : topics) {
            List<Candidate> readers = members.stream()
                    .filter(member -> member.topics().contains(topic))
                    .sorted(Comparator.comparing(Candidate::place))
                    .toList();
            topic.all().forEach(partition -> {
                int reader = reader(partition.partition(), topic.partitions(), readers.size());
                assignment
                        .computeIfAbsent(readers.get(reader).id(), any -> new TreeSet<>())
                        .add(partition);
            });
        }
        return assignment;
    }

    /**
     * Returns the index of the member that gets a partition. The first members get one more if the division is uneven.
     */
    private static int reader(int partition, int partitions, int readers) {
        int share = partitions / readers;
        int larger = partitions % readers;
        int inLarger = larger * (share + 1);
        return partition < inLarger ? partition / (share + 1) : larger + (partition - inLarger) / share;
    }
}
