package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.log.PartitionLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** One partition: its log, which brokers have it, and which of them leads. */
public final class Partition {

    /** The id of a leader that does not exist. */
    public static final int NO_LEADER = -1;

    /**
     * Who leads.
     *
     * @param broker its id, or {@link #NO_LEADER}
     * @param epoch how often the leader has changed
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

    /** Its number within the topic. */
    public int index() {
        return index;
    }

    /** The ids of the brokers that have it, the preferred leader first. */
    public List<Integer> replicas() {
        return replicas;
    }

    /** Its records, which all replicas share. */
    public PartitionLog log() {
        return log;
    }

    /** The broker that answers for it now. */
    public Leader leader() {
        return leader;
    }

    /**
     * Whether a client may ask a broker about the partition.
     *
     * @param knownEpoch the leader's epoch as the client knows it; -1 when it does not say
     * @return NONE, or the error that sends the client to the right broker
     */
    public KafkaError check(int broker, int knownEpoch) {
        if (knownEpoch >= 0 && knownEpoch != leader.epoch() && replicas.contains(broker)) {
            return knownEpoch < leader.epoch() ? KafkaError.FENCED_LEADER_EPOCH : KafkaError.UNKNOWN_LEADER_EPOCH;
        }
        return leader.broker() == broker ? KafkaError.NONE : KafkaError.NOT_LEADER_OR_FOLLOWER;
    }

    /** Makes another broker the leader, which has to have the partition. */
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

    /** Gives it to other brokers. */
    void place(List<Integer> brokers, IntPredicate isRunning) {
        replicas = List.copyOf(brokers);
        elect(broker -> replicas.contains(broker) && isRunning.test(broker));
    }

    /** Chooses the first replica that runs, where the leader does not. */
    void elect(IntPredicate isRunning) {
        if (!isRunning.test(leader.broker())) {
            lead(replicas.stream().filter(isRunning::test).findFirst().orElse(NO_LEADER));
        }
    }

    /** Tells a watcher whenever records came or the leader changed, until it is taken away. */
    public void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    /** Takes a watcher away. */
    public void unwatch(Runnable watcher) {
        watchers.remove(watcher);
    }

    /** Tells all watchers. Whoever writes to the log calls it. */
    public void changed() {
        // A watcher removes itself when its fetch completes.
        List.copyOf(watchers).forEach(Runnable::run);
    }
}
