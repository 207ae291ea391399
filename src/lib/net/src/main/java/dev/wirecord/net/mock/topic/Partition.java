package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.log.PartitionLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** A partition: its log, replicas and leader. */
public final class Partition {

    /** The leader id of a partition without a leader. */
    public static final int NO_LEADER = -1;

    /**
     * The leader of a partition.
     *
     * @param broker its id, or {@link #NO_LEADER}
     * @param epoch the leader epoch
     */
    public record Leader(int broker, int epoch) {}

    private final int index;
    private List<Integer> replicas;
    private final PartitionLog log;
    private final Set<Runnable> watchers = new LinkedHashSet<>();
    private Leader leader;

    Partition(int index, List<Integer> replicas, PartitionLog log) {
        this.index = index;
        this.replicas = replicas;
        this.log = log;
        this.leader = new Leader(replicas.get(0), 0);
    }

    /** Returns the partition index. */
    public int index() {
        return index;
    }

    /** Returns the broker ids of the replicas, preferred leader first. */
    public List<Integer> replicas() {
        return replicas;
    }

    /** Returns the log, which all replicas share. */
    public PartitionLog log() {
        return log;
    }

    /** Returns the current leader. */
    public Leader leader() {
        return leader;
    }

    /**
     * Checks that a broker may serve a request for the partition.
     *
     * @param knownEpoch the client's current leader epoch; -1 if it sent none
     * @return NONE, or the error that redirects the client
     */
    public KafkaError check(int broker, int knownEpoch) {
        if (knownEpoch >= 0 && knownEpoch != leader.epoch() && replicas.contains(broker)) {
            return knownEpoch < leader.epoch() ? KafkaError.FENCED_LEADER_EPOCH : KafkaError.UNKNOWN_LEADER_EPOCH;
        }
        return leader.broker() == broker ? KafkaError.NONE : KafkaError.NOT_LEADER_OR_FOLLOWER;
    }

    /** Makes another replica the leader. */
    public void moveTo(int broker) {
        if (!replicas.contains(broker)) {
            throw new IllegalArgumentException("the leader of partition " + index + " must be one of its replicas "
                    + replicas + ", but was " + broker);
        }
        lead(broker);
    }

    /** Makes another broker the leader. */
    void lead(int broker) {
        if (leader.broker() == broker) {
            return;
        }
        leader = new Leader(broker, leader.epoch() + 1);
        log.lead(leader.epoch());
        changed();
    }

    /** Reassigns the partition to other brokers. */
    void place(List<Integer> brokers, IntPredicate isRunning) {
        replicas = List.copyOf(brokers);
        elect(broker -> replicas.contains(broker) && isRunning.test(broker));
    }

    /** Elects the first running replica if the leader is not running. */
    void elect(IntPredicate isRunning) {
        if (!isRunning.test(leader.broker())) {
            lead(replicas.stream().filter(isRunning::test).findFirst().orElse(NO_LEADER));
        }
    }

    /** Adds a watcher that is called after each append or leader change, until it is removed. */
    public void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    /** Removes a watcher. */
    public void unwatch(Runnable watcher) {
        watchers.remove(watcher);
    }

    /** Notifies all watchers. Call it after writing to the log. */
    public void changed() {
        // A watcher removes itself when its fetch completes.
        List.copyOf(watchers).forEach(Runnable::run);
    }
}
