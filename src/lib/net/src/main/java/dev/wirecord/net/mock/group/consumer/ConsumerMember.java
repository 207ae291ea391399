package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.net.mock.group.Alarm;
import dev.wirecord.net.mock.group.ClassicClient;
import dev.wirecord.net.mock.group.Client;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A member of a consumer group, which reconciles its current assignment with its target. It first revokes the
 * partitions that move to others, and then takes those that others have revoked.
 */
final class ConsumerMember {

    /** The epoch of a static member that has left temporarily. */
    static final int AWAY = -2;

    private final String id;
    private final @Nullable String instanceId;
    private final Client client;
    private final Alarm session;
    private final Alarm revocation;
    private Subscription subscription = Subscription.NONE;
    private String assignor = "";
    private @Nullable String rackId;
    private Duration rebalanceTimeout = Duration.ZERO;
    private Optional<ClassicClient> classic = Optional.empty();
    private int epoch;
    private int formerEpoch;
    private boolean waits;

    /** The assigned partitions, with the epochs in which they were assigned. */
    private Map<TopicIdPartition, Integer> assigned = Map.of();

    private Set<TopicIdPartition> revoking = Set.of();

    ConsumerMember(String id, @Nullable String instanceId, Client client, Alarm session, Alarm revocation) {
        this.id = id;
        this.instanceId = instanceId;
        this.client = client;
        this.session = session;
        this.revocation = revocation;
    }

    String id() {
        return id;
    }

    @Nullable String instanceId() {
        return instanceId;
    }

    Client client() {
        return client;
    }

    Alarm session() {
        return session;
    }

    Alarm revocation() {
        return revocation;
    }

    Subscription subscription() {
        return subscription;
    }

    /** Returns its classic protocol metadata; empty if it uses the consumer protocol. */
    Optional<ClassicClient> classic() {
        return classic;
    }

    void speak(Optional<ClassicClient> newClassic) {
        classic = newClassic;
    }

    /** Takes over the state of a member whose group is migrating from the classic protocol. */
    void adopt(ClassicClient former, Set<TopicIdPartition> partitions, int generation) {
        classic = Optional.of(former);
        subscription = new Subscription(former.topics(), "");
        rebalanceTimeout = former.rebalanceTimeout();
        epoch = generation;
        assigned = new TreeMap<>();
        partitions.forEach(partition -> assigned.put(partition, generation));
    }

    /** Returns its preferred assignor; empty if it has none. */
    String assignor() {
        return assignor;
    }

    @Nullable String rackId() {
        return rackId;
    }

    Duration rebalanceTimeout() {
        return rebalanceTimeout;
    }

    int epoch() {
        return epoch;
    }

    int formerEpoch() {
        return formerEpoch;
    }

    Set<TopicIdPartition> assigned() {
        return assigned.keySet();
    }

    /** Returns whether it has owned a partition since the given epoch or earlier. */
    boolean hasSince(int since, TopicIdPartition partition) {
        return assigned.getOrDefault(partition, Integer.MAX_VALUE) <= since;
    }

    /** Returns whether a partition that it is waiting for has been released. */
    boolean canProceed(Set<TopicIdPartition> target, Predicate<TopicIdPartition> isFree) {
        return waits
                && target.stream().anyMatch(partition -> !assigned.containsKey(partition) && isFree.test(partition));
    }

    boolean isRevoking() {
        return !revoking.isEmpty();
    }

    /** Returns whether it still owns a partition, so that no other member may get it. */
    boolean holds(TopicIdPartition partition) {
        return assigned.containsKey(partition) || revoking.contains(partition);
    }

    /** Returns whether it has fully reconciled to the target epoch. */
    boolean isSettled(int targetEpoch) {
        return epoch == targetEpoch && !waits && revoking.isEmpty();
    }

    /**
     * Applies the fields of a heartbeat, which carries only those that have changed.
     *
     * @return whether a new target assignment is needed
     */
    boolean update(
            Optional<Subscription> newSubscription,
            Optional<String> newAssignor,
            Optional<String> newRack,
            int timeoutMs) {
        boolean hasChanged =
                newSubscription.filter(now -> !now.isSame(subscription)).isPresent()
                        || newAssignor.filter(now -> !now.equals(assignor)).isPresent()
                        || newRack.filter(now -> !now.equals(rackId)).isPresent();
        subscription = newSubscription.orElse(subscription);
        assignor = newAssignor.orElse(assignor);
        if (newRack.isPresent()) {
            rackId = newRack.get();
        }
        if (timeoutMs >= 0) {
            rebalanceTimeout = Duration.ofMillis(timeoutMs);
        }
        return hasChanged;
    }

    /** Resets the member, without partitions. */
    void rejoin() {
        epoch = 0;
        formerEpoch = 0;
    }

    /** Replaces a static member that has left temporarily. */
    void succeed(ConsumerMember former) {
        subscription = former.subscription;
        assignor = former.assignor;
        rackId = former.rackId;
        rebalanceTimeout = former.rebalanceTimeout;
        assigned = former.assigned;
    }

    /** Leaves temporarily, and keeps its partitions. */
    void leaveForNow() {
        epoch = AWAY;
        revoking = Set.of();
        revocation.clear();
    }

    /**
     * Moves towards the target assignment, as far as other members have released their partitions.
     *
     * @param isFree whether no other member owns a partition
     * @param owned the partitions that the member reports as owned; empty if they are unchanged
     */
    void reconcile(
            int targetEpoch,
            Set<TopicIdPartition> target,
            Predicate<TopicIdPartition> isFree,
            Optional<Set<TopicIdPartition>> owned) {
        if (isSettled(targetEpoch) || (isRevoking() && owns(revoking, owned))) {
            return;
        }
        Set<TopicIdPartition> surplus = new TreeSet<>(assigned.keySet());
        surplus.removeAll(target);
        assigned = new TreeMap<>(assigned);
        assigned.keySet().retainAll(target);
        if (owns(surplus, owned)) {
            revoking = surplus;
            return;
        }
        revoking = Set.of();
        target.stream().filter(isFree).forEach(partition -> assigned.putIfAbsent(partition, targetEpoch));
        waits = assigned.size() < target.size();
        formerEpoch = epoch;
        epoch = targetEpoch;
    }

    private static boolean owns(Set<TopicIdPartition> partitions, Optional<Set<TopicIdPartition>> owned) {
        return !partitions.isEmpty()
                && owned.map(reported -> partitions.stream().anyMatch(reported::contains))
                        .orElse(true);
    }
}
