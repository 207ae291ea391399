package dev.wirecord.net.internal.probe;

import dev.wirecord.net.rule.Rules;
import dev.wirecord.record.Record;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Access to a running mock beyond its public API. No method sends a request or calls the observer. Thread-safe. */
public interface MockProbe {

    /**
     * Adds the observer.
     *
     * @throws IllegalStateException if the mock already has one
     */
    void attach(MockObserver observer);

    /** Returns the observer's rules. They apply after the test's own, and {@code clear}, {@code reset} and {@code verify} ignore them. */
    Rules faults();

    /** Removes the observer and its rules. */
    void detach();

    /** Returns whether any client is connected. */
    boolean hasConnections();

    /** Returns the sum of the log end offsets of all partitions. */
    long writtenRecords();

    /** Returns the name of the topic with an id. */
    Optional<String> topicName(UUID id);

    /** Returns the in-sync followers of a partition; empty if it does not exist. */
    List<Integer> inSyncFollowers(String topic, int partition);

    /** Returns the log end offsets of all partitions. */
    Map<TopicPartition, Long> endOffsets();

    /** Returns the records of a partition from an offset on, as a read_committed consumer sees them. */
    List<Record> committedRecords(TopicPartition partition, long offset);

    /** Returns an opaque token for each Fetch request that is waiting for records. */
    Set<Object> waitingFetches();

    /** Returns all groups. */
    List<ObservedGroup> groups();

    /** Commits an offset for a group, unless it has one for the partition. */
    void commitIfAbsent(String groupId, TopicPartition partition, long offset);

    /** Commits an offset for a group. */
    void commit(String groupId, TopicPartition partition, long offset);

    /** Lets a producer's next batch in a partition start at a sequence number, in addition to the expected one. */
    void allowSequence(TopicPartition partition, long producerId, short epoch, int sequence);

    /** Adds a member that takes some partitions; empty unless it is a consumer group or a stable classic group. */
    Optional<JoinedMember> joinGroup(String groupId, Set<TopicPartition> partitions);

    /** A simulated group member, which neither consumes nor commits. */
    interface JoinedMember {

        /** Returns whether the partitions have been revoked from their owner. */
        boolean hasPartitions();

        /** Leaves the group, which reassigns the partitions. Call it once. */
        void leave();
    }
}
