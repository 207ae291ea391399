package dev.wirecord.net.mock.topic;

import static dev.wirecord.net.mock.topic.Partition.NO_LEADER;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.log.LogSettings;
import dev.wirecord.net.mock.topic.Partition.Leader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The controller's state of one partition: its replicas, ISR, eligible leader replicas (KIP-966), leader and reassignment.
 *
 * <p>A running replica catches up with a leader at once, so the ISR is all running replicas, or empty without a leader. Outside
 * strict mode no replica lags: any running one can lead, and a reassignment does not wait.
 */
public final class Replicas {

    private final Cluster cluster;
    private List<Integer> assigned;
    private List<Integer> inSync;
    private List<Integer> eligible = List.of();
    private List<Integer> adding = List.of();
    private List<Integer> removing = List.of();
    private Leader leader;
    private List<Integer> lastKnownEligible = List.of();
    private boolean isNew;
    private int minInSync = 1;
    private boolean allowsUncleanElection;

    Replicas(Cluster cluster, List<Integer> assigned) {
        this.cluster = cluster;
        this.assigned = List.copyOf(assigned);
        inSync = cluster.running(assigned);
        isNew = inSync.isEmpty();
        leader = new Leader(isNew ? NO_LEADER : inSync.get(0), 0);
    }

    /** Returns the broker ids of all replicas, preferred leader first. */
    public List<Integer> assigned() {
        return assigned;
    }

    /** Returns the in-sync replicas (ISR). */
    public List<Integer> inSync() {
        return inSync;
    }

    /** Returns the replicas whose broker is stopped. */
    List<Integer> offline() {
        return without(assigned, cluster.running(assigned));
    }

    /** Returns the eligible leader replicas (ELR), which are not in the ISR but have all records up to the high watermark. */
    List<Integer> eligible() {
        return eligible;
    }

    /** Returns the last leader of a partition that has none now, which is what Kafka 4.4 reports as the last known ELR. */
    List<Integer> lastKnownEligible() {
        return lastKnownEligible;
    }

    /** Returns the replicas that an ongoing reassignment adds. */
    List<Integer> adding() {
        return adding;
    }

    /** Returns the replicas that an ongoing reassignment removes. */
    List<Integer> removing() {
        return removing;
    }

    boolean isReassigning() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    Leader leader() {
        return leader;
    }

    boolean hasLeader() {
        return leader.broker() != NO_LEADER;
    }

    /** Returns whether the ISR is smaller than min.insync.replicas, which Kafka caps at the replication factor. */
    public boolean isUnderMinIsr() {
        return inSync.size() < Math.min(minInSync, assigned.size());
    }

    /** Applies the topic's configs. Call {@link #update} afterwards. */
    void configure(LogSettings settings) {
        if (settings.minInSync() != minInSync) {
            // With another minimum, the high watermark may pass these replicas.
            eligible = List.of();
            lastKnownEligible = List.of();
        }
        minInSync = settings.minInSync();
        allowsUncleanElection = settings.allowsUncleanElection();
    }

    /** Adjusts the ISR to the running brokers, and elects a leader if necessary. */
    void update() {
        update(allowsUncleanElection);
    }

    /** Updates the state, and elects a replica that may lack committed records if there is no other. */
    void updateWithUncleanElection() {
        update(true);
    }

    private void update(boolean mayLoseRecords) {
        setInSync(cluster.running(inSync));
        if (!inSync.contains(leader.broker())) {
            lead(elect(mayLoseRecords));
        }
        if (hasLeader()) {
            setInSync(cluster.running(assigned));
        }
    }

    private int elect(boolean mayLoseRecords) {
        // Without a previous leader there are no records to lose.
        boolean allAreEligible = !cluster.isStrict() || isNew;
        List<Integer> candidates = allAreEligible ? assigned : inSync.isEmpty() ? eligible : inSync;
        Optional<Integer> elected = firstRunning(candidates);
        if (elected.isEmpty() && mayLoseRecords) {
            elected = firstRunning(assigned);
            // The logs of the eligible replicas now diverge from the leader's.
            eligible = elected.isPresent() ? List.of() : eligible;
        }
        return elected.orElse(NO_LEADER);
    }

    private Optional<Integer> firstRunning(List<Integer> candidates) {
        return cluster.running(assigned).stream().filter(candidates::contains).findFirst();
    }

    private void setInSync(List<Integer> brokers) {
        List<Integer> before = inSync;
        inSync = brokers;
        // The high watermark stands still below the minimum, so replicas that leave now miss no committed record.
        eligible = cluster.isStrict() && isUnderMinIsr()
                ? assigned.stream()
                        .filter(broker -> before.contains(broker) || eligible.contains(broker))
                        .filter(broker -> !brokers.contains(broker))
                        .toList()
                : List.of();
    }

    /** Makes a broker the leader, in a new leader epoch unless it leads already. */
    void lead(int broker) {
        if (broker != leader.broker()) {
            beginEpoch(broker);
        }
    }

    private void beginEpoch(int broker) {
        if (broker != NO_LEADER) {
            isNew = false;
            lastKnownEligible = List.of();
        } else if (hasLeader() && cluster.isStrict()) {
            lastKnownEligible = List.of(leader.broker());
        }
        leader = new Leader(broker, leader.epoch() + 1);
    }

    /** Starts a reassignment, which replaces an ongoing one. Call {@link #update} afterwards. */
    void reassign(List<Integer> target) {
        adding = without(target, without(assigned, adding));
        removing = without(assigned, target).stream().sorted().toList();
        assigned = Stream.concat(target.stream(), removing.stream()).toList();
    }

    /**
     * Drops the replicas that the ongoing reassignment adds. Call {@link #update} afterwards.
     *
     * @throws ApiErrorException if there is no reassignment, or the remaining replicas may lack committed records
     */
    void cancelReassignment() {
        if (!isReassigning()) {
            throw new ApiErrorException(
                    KafkaError.NO_REASSIGNMENT_IN_PROGRESS, "the partition is not being reassigned");
        }
        if (adding.containsAll(inSync) && !allowsUncleanElection) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REPLICA_ASSIGNMENT,
                    "cancelling the reassignment requires an original replica in the ISR, or"
                            + " unclean.leader.election.enable");
        }
        drop(adding);
    }

    /** Completes the ongoing reassignment if its replicas are in sync, and returns whether it did. */
    boolean completeReassignment() {
        boolean isDue = isReassigning() && canCompleteReassignment();
        if (isDue) {
            drop(removing);
        }
        return isDue;
    }

    private boolean canCompleteReassignment() {
        List<Integer> remaining = without(inSync, removing);
        boolean lowersReplicationFactor = adding.size() < removing.size();
        return !cluster.isStrict()
                || (!remaining.isEmpty()
                        && remaining.containsAll(lowersReplicationFactor ? without(assigned, removing) : adding));
    }

    /** Ends the reassignment without some replicas. */
    private void drop(List<Integer> brokers) {
        assigned = without(assigned, brokers);
        adding = List.of();
        removing = List.of();
        setInSync(without(inSync, brokers));
        if (!brokers.isEmpty()) {
            // The new epoch fences the dropped replicas, even if the leader stays.
            beginEpoch(inSync.contains(leader.broker()) ? leader.broker() : elect(allowsUncleanElection));
        }
    }

    private static List<Integer> without(List<Integer> brokers, List<Integer> excluded) {
        return brokers.stream().filter(broker -> !excluded.contains(broker)).toList();
    }
}
