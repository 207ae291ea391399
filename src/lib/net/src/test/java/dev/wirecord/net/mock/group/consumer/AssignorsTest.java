package dev.wirecord.net.mock.group.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.mock.group.consumer.Assignor.Candidate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What KIP-848 and the documentation of Kafka's assignors promise. */
class AssignorsTest {

    private static final ReadableTopic ONE = new ReadableTopic("one", new UUID(0, 1), 3);
    private static final ReadableTopic TWO = new ReadableTopic("two", new UUID(0, 2), 3);

    private static Candidate reader(String id, Set<TopicIdPartition> former, ReadableTopic... topics) {
        return new Candidate(id, id, Set.of(topics), former);
    }

    private static Set<TopicIdPartition> partitions(ReadableTopic topic, int... numbers) {
        Set<TopicIdPartition> partitions = new TreeSet<>();
        for (int number : numbers) {
            partitions.add(new TopicIdPartition(topic.id(), number));
        }
        return partitions;
    }

    private static Set<TopicIdPartition> both(Set<TopicIdPartition> some, Set<TopicIdPartition> more) {
        Set<TopicIdPartition> all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    private static List<Integer> sizes(Map<String, Set<TopicIdPartition>> assignment) {
        return assignment.values().stream().map(Set::size).sorted().toList();
    }

    @Test
    void rangesOfEqualTopicsGoTogether() {
        Map<String, Set<TopicIdPartition>> assignment =
                new RangeAssignor().assign(List.of(reader("b", Set.of(), ONE, TWO), reader("a", Set.of(), ONE, TWO)));

        assertEquals(
                Map.of(
                        "a", both(partitions(ONE, 0, 1), partitions(TWO, 0, 1)),
                        "b", both(partitions(ONE, 2), partitions(TWO, 2))),
                assignment);
    }

    @Test
    void someGetNothingWhenThereAreMoreMembersThanPartitions() {
        List<Candidate> readers = List.of(
                reader("a", Set.of(), ONE),
                reader("b", Set.of(), ONE),
                reader("c", Set.of(), ONE),
                reader("d", Set.of(), ONE));

        assertEquals(List.of(0, 1, 1, 1), sizes(new RangeAssignor().assign(readers)));
        assertEquals(List.of(0, 1, 1, 1), sizes(new UniformAssignor().assign(readers)));
    }

    @Test
    void aNewMemberTakesOnlyItsShare() {
        Set<TopicIdPartition> former = both(partitions(ONE, 0, 1, 2), partitions(TWO, 0, 1, 2));

        Map<String, Set<TopicIdPartition>> assignment =
                new UniformAssignor().assign(List.of(reader("a", former, ONE, TWO), reader("b", Set.of(), ONE, TWO)));

        assertEquals(List.of(3, 3), sizes(assignment));
        assertEquals(
                former,
                assignment.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void theOthersKeepWhatTheyHaveWhenAMemberLeaves() {
        Set<TopicIdPartition> a = partitions(ONE, 0, 1);
        Set<TopicIdPartition> b = both(partitions(ONE, 2), partitions(TWO, 2));

        Map<String, Set<TopicIdPartition>> assignment =
                new UniformAssignor().assign(List.of(reader("a", a, ONE, TWO), reader("b", b, ONE, TWO)));

        assertEquals(List.of(3, 3), sizes(assignment));
        assertTrue(new HashSet<>(assignment.get("a")).containsAll(a));
        assertTrue(new HashSet<>(assignment.get("b")).containsAll(b));
    }

    @Test
    void nobodyGetsWhatItDoesNotRead() {
        Map<String, Set<TopicIdPartition>> assignment =
                new UniformAssignor().assign(List.of(reader("a", Set.of(), ONE), reader("b", Set.of(), ONE, TWO)));

        assertEquals(Map.of("a", partitions(ONE, 0, 1, 2), "b", partitions(TWO, 0, 1, 2)), assignment);
    }
}
