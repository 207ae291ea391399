package dev.wirecord.net.mock.group.share;

import dev.wirecord.net.mock.Connection;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The partitions that a member fetches from one broker. A session is independent of membership in the group. */
public final class ShareSession {

    /** The epoch of the request that opens a session. */
    public static final int INITIAL_EPOCH = 0;

    /** The epoch of the request that closes a session. */
    public static final int FINAL_EPOCH = -1;

    private static final class Entry {
        private final boolean wasResolved;
        private boolean wasFetched;
        private boolean mustReport = true;

        Entry(boolean wasResolved) {
            this.wasResolved = wasResolved;
        }
    }

    private final ShareSessions.Owner owner;
    private final Connection connection;
    private final Map<TopicIdPartition, Entry> entries = new LinkedHashMap<>();
    private int nextEpoch = INITIAL_EPOCH + 1;

    ShareSession(ShareSessions.Owner owner, Connection connection) {
        this.owner = owner;
        this.connection = connection;
    }

    /** Returns the broker, group and member. */
    public ShareSessions.Owner owner() {
        return owner;
    }

    Connection connection() {
        return connection;
    }

    /** Moves to the next epoch, or returns false if the given one is not the expected one. */
    boolean advance(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? INITIAL_EPOCH + 1 : epoch + 1;
        return true;
    }

    /** Adds a partition unless the session has it. */
    public void add(TopicIdPartition partition, boolean topicExists) {
        entries.computeIfAbsent(partition, any -> new Entry(topicExists));
    }

    /** Removes a partition. Its records stay acquired, also after the session ends. */
    public void forget(TopicIdPartition partition) {
        entries.remove(partition);
    }

    /** Returns the partitions in the order in which they were added. */
    public List<TopicIdPartition> partitions() {
        return List.copyOf(entries.keySet());
    }

    /** Returns whether the topic existed when one of the {@link #partitions} was added. */
    public boolean wasResolved(TopicIdPartition partition) {
        return Objects.requireNonNull(entries.get(partition)).wasResolved;
    }

    /** Returns whether a partition was ever fetched without an error. */
    public boolean wasFetched(TopicIdPartition partition) {
        Entry entry = entries.get(partition);
        return entry != null && entry.wasFetched;
    }

    /**
     * Records the result for one of the {@link #partitions}, and returns whether the response must list it even without records:
     * if it is new, has an error, or had one in the previous response.
     */
    public boolean report(TopicIdPartition partition, boolean hasError) {
        Entry entry = Objects.requireNonNull(entries.get(partition));
        boolean mustReport = entry.mustReport || hasError;
        entry.mustReport = hasError;
        entry.wasFetched |= !hasError;
        return mustReport;
    }
}
