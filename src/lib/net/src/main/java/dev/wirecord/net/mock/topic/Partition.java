package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.log.LogSettings;
import dev.wirecord.net.mock.log.PartitionLog;
import dev.wirecord.net.mock.log.ReplicaLogs;
import dev.wirecord.net.mock.log.Storage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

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
    private final Cluster cluster;
    private final boolean isStrict;
    private final Replicas replicas;
    private final ReplicaLogs logs;
    private final Set<Runnable> watchers = new LinkedHashSet<>();
    private final Set<Runnable> leaderListeners = new LinkedHashSet<>();
    private final Queue<Runnable> delayedWrites = new ArrayDeque<>();
    private long leaderChangeNanos = System.nanoTime();

    Partition(int index, List<Integer> brokers, Cluster cluster, Storage storage) {
        this.index = index;
        this.cluster = cluster;
        this.isStrict = cluster.isStrict();
        this.replicas = new Replicas(cluster, brokers);
        this.logs = new ReplicaLogs(storage);
    }

    /** Returns the partition index. */
    public int index() {
        return index;
    }

    /** Returns the broker ids of the replicas, preferred leader first. */
    public List<Integer> replicas() {
        return replicas.assigned();
    }

    /** Returns the replication state, which only the partition changes. */
    public Replicas replication() {
        return replicas;
    }

    /** Returns the leader's log, or the last leader's if there is none. An election can replace it. */
    public PartitionLog log() {
        return logs.current();
    }

    /** Returns the log of a replica, which differs from the leader's only while the replica is not in sync. */
    public PartitionLog log(int broker) {
        return logs.of(broker);
    }

    /** Returns the current leader. */
    public Leader leader() {
        return replicas.leader();
    }

    /** Returns the real time since another broker, or none, became the leader. */
    Duration leaderAge() {
        return Duration.ofNanos(System.nanoTime() - leaderChangeNanos);
    }

    /**
     * Checks that a broker may serve a request for the partition.
     *
     * @param knownEpoch the client's current leader epoch; -1 if it sent none
     * @return NONE, or the error that redirects the client
     */
    public KafkaError check(int broker, int knownEpoch) {
        KafkaError error = checkReplica(broker, knownEpoch);
        return error == KafkaError.NONE && leader().broker() != broker ? KafkaError.NOT_LEADER_OR_FOLLOWER : error;
    }

    /** Checks like {@link #check}, for a request that followers serve too. */
    public KafkaError checkReplica(int broker, int knownEpoch) {
        if (!replicas().contains(broker)) {
            return KafkaError.NOT_LEADER_OR_FOLLOWER;
        }
        int epoch = leader().epoch();
        if (knownEpoch >= 0 && knownEpoch != epoch) {
            return knownEpoch < epoch ? KafkaError.FENCED_LEADER_EPOCH : KafkaError.UNKNOWN_LEADER_EPOCH;
        }
        return KafkaError.NONE;
    }

    /** Makes another replica the leader. In strict mode it must be in sync. */
    public void moveTo(int broker) {
        if (!replicas().contains(broker)) {
            throw new IllegalArgumentException("the leader of partition " + index + " must be one of its replicas "
                    + replicas() + ", but was " + broker);
        }
        if (isStrict && !replicas.inSync().contains(broker)) {
            throw new IllegalArgumentException("in strict mode, the leader of partition " + index
                    + " must be one of its in-sync replicas " + replicas.inSync() + ", but was " + broker);
        }
        change(() -> replicas.lead(broker));
    }

    /** Applies the topic's configs. */
    void configure(LogSettings settings) {
        replicas.configure(settings);
        // Otherwise no config affects the leader, and an update would undo a move to a stopped broker.
        if (isStrict) {
            update();
        }
    }

    /** Adjusts the ISR and the leader after a broker has stopped or started. */
    void update() {
        change(replicas::update);
    }

    /** Elects any running replica if there is no leader. The records that it lacks are lost. */
    void electUncleanly() {
        change(replicas::updateWithUncleanElection);
    }

    /** Reassigns the partition to other brokers. */
    void reassign(List<Integer> brokers) {
        if (isStrict) {
            brokers.stream().filter(broker -> !replicas().contains(broker)).forEach(logs::add);
        }
        change(() -> {
            replicas.reassign(brokers);
            replicas.update();
        });
    }

    /** Cancels the ongoing reassignment. */
    void cancelReassignment() {
        change(() -> {
            replicas.cancelReassignment();
            replicas.update();
        });
    }

    /** Changes the replication state, and brings the logs and waiting requests in line with it. */
    private void change(Runnable change) {
        int formerLeader = leader().broker();
        change.run();
        // New replicas must have the records before a reassignment makes one of them the leader.
        updateLogs();
        if (replicas.completeReassignment()) {
            updateLogs();
        }
        if (leader().broker() != formerLeader) {
            leaderChangeNanos = System.nanoTime();
            // A listener can remove itself.
            List.copyOf(leaderListeners).forEach(Runnable::run);
        }
        if (canCommit()) {
            runDelayedWrites();
        }
        changed();
        cluster.changed();
    }

    private void updateLogs() {
        if (replicas.hasLeader()) {
            if (isStrict) {
                logs.replicate(leader().broker(), replicas.inSync(), replicas());
            }
            log().lead(leader().epoch());
        }
        log().holdHighWatermark(!canCommit());
    }

    private boolean canCommit() {
        return !isStrict || !replicas.isUnderMinIsr();
    }

    /** Runs a write now, or in strict mode as soon as the partition has enough in-sync replicas or is deleted. */
    public void whenWritable(Runnable write) {
        if (canCommit()) {
            write.run();
        } else {
            delayedWrites.add(write);
        }
    }

    private void runDelayedWrites() {
        while (!delayedWrites.isEmpty()) {
            delayedWrites.remove().run();
        }
    }

    /** Releases its storage, and wakes pending fetches. */
    void delete() {
        runDelayedWrites();
        log().delete();
        replicas.lead(NO_LEADER);
        changed();
        cluster.changed();
    }

    /** Adds a watcher that is called after each append, and each change of the leader or ISR, until it is removed. */
    public void watch(Runnable watcher) {
        watchers.add(watcher);
    }

    /** Returns the current watchers, one for each fetch that waits for the partition. */
    public Set<Runnable> watchers() {
        return Set.copyOf(watchers);
    }

    /** Removes a watcher. */
    public void unwatch(Runnable watcher) {
        watchers.remove(watcher);
    }

    /**
     * Adds a listener that is called when another broker, or none, becomes the leader.
     *
     * @return removes the listener
     */
    public Runnable onLeaderChange(Runnable listener) {
        leaderListeners.add(listener);
        return () -> leaderListeners.remove(listener);
    }

    /** Notifies all watchers. Call it after writing to the log. */
    public void changed() {
        // A watcher removes itself when its fetch completes.
        List.copyOf(watchers).forEach(Runnable::run);
    }
}
