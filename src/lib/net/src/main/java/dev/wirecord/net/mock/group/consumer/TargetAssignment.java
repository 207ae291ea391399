package dev.wirecord.net.mock.group.consumer;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The target assignment of a consumer group, which its members may not have reached yet. */
final class TargetAssignment {

    private static final String PREFERRED_ASSIGNOR = "uniform";
    private static final Assignor UNIFORM = new UniformAssignor();
    private static final Map<String, Assignor> ASSIGNORS =
            Map.of(PREFERRED_ASSIGNOR, UNIFORM, "range", new RangeAssignor());

    private final Map<String, Set<TopicIdPartition>> byMember = new HashMap<>();
    private String assignor = PREFERRED_ASSIGNOR;

    /** The initial value is the same as on brokers. */
    private int epoch = 1;

    /** Returns whether a server assignor is supported. */
    static boolean hasAssignor(String name) {
        return ASSIGNORS.containsKey(name);
    }

    /** Returns the name of the server assignor. */
    String assignor() {
        return assignor;
    }

    /** Returns the group epoch for which this assignment was computed. */
    int epoch() {
        return epoch;
    }

    /** Returns a member's target partitions. */
    Set<TopicIdPartition> of(ConsumerMember member) {
        return byMember.getOrDefault(member.id(), Set.of());
    }

    /** Assigns the partitions of the subscribed topics. */
    void assign(int newEpoch, Collection<ConsumerMember> members, Set<ReadableTopic> topics) {
        assignor = vote(members);
        Map<String, Set<TopicIdPartition>> assignment = ASSIGNORS
                .getOrDefault(assignor, UNIFORM)
                .assign(members.stream()
                        .map(member -> candidate(member, topics))
                        .toList());
        byMember.clear();
        byMember.putAll(assignment);
        epoch = newEpoch;
    }

    private Assignor.Candidate candidate(ConsumerMember member, Set<ReadableTopic> topics) {
        return new Assignor.Candidate(
                member.id(),
                member.instanceId() == null ? member.id() : member.instanceId(),
                topics.stream()
                        .filter(topic -> member.subscription().includes(topic.name()))
                        .collect(Collectors.toSet()),
                of(member));
    }

    /** Returns the assignor that most members prefer. */
    private static String vote(Collection<ConsumerMember> members) {
        return members.stream()
                .map(ConsumerMember::assignor)
                .filter(preferred -> !preferred.isEmpty())
                .collect(Collectors.groupingBy(preferred -> preferred, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(PREFERRED_ASSIGNOR);
    }

    /** Passes a static member's target on to its successor. */
    void replace(ConsumerMember former, ConsumerMember member) {
        Set<TopicIdPartition> share = byMember.remove(former.id());
        if (share != null) {
            byMember.put(member.id(), share);
        }
    }

    /** Starts with the assignment that a member had before its group migrated. */
    void keep(ConsumerMember member) {
        byMember.put(member.id(), Set.copyOf(member.assigned()));
    }

    /** Removes a member. Its partitions are reassigned in the next epoch. */
    void remove(ConsumerMember member) {
        byMember.remove(member.id());
    }

    /** Moves to an epoch in which the group has no members. */
    void proceed(int newEpoch) {
        epoch = newEpoch;
    }
}
