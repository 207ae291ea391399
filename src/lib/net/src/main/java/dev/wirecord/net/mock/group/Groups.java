package dev.wirecord.net.mock.group;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Cluster;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** All groups of a cluster with their offsets. */
public final class Groups implements Timer {

    private final Cluster cluster;
    private final Clock clock;
    private final NavigableMap<String, Group> byId = new TreeMap<>();
    private final Map<String, GroupOffsets> offsets = new TreeMap<>();

    /** The offsets up to the high watermark, of the groups whose later commits may be unreplicated. */
    private final Map<String, GroupOffsets> checkpoints = new TreeMap<>();

    /** Groups that a reset removed while they had members, which have not noticed yet. */
    private final Set<String> forgotten = new HashSet<>();

    /** Creates an empty set of groups. */
    public Groups(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Returns the cluster's time in epoch milliseconds. */
    public long millis() {
        return clock.millis();
    }

    /** Returns the timer for the session and rebalance timeouts of a group. */
    public Timer timer(String groupId) {
        return cluster.isStrict() ? new CoordinatorTimer(cluster, clock, groupId) : this;
    }

    /** Returns the group with this id. */
    public Optional<Group> find(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    /** Returns all groups by id. */
    public Map<String, Group> all() {
        return Map.copyOf(byId);
    }

    /** Adds a group. If it replaces an empty group with the same id, the offsets are kept. */
    public <G extends Group> G put(String groupId, G group) {
        forgotten.remove(groupId);
        Group former = byId.put(groupId, group);
        if (former != null) {
            former.dissolve();
        }
        return group;
    }

    /** Returns whether a reset removed the group while it had members, which have not noticed yet. */
    public boolean hasForgotten(String groupId) {
        return forgotten.contains(groupId);
    }

    /**
     * Creates the error for a member whose group is missing.
     *
     * @param error the error that brokers return, which is fatal for clients of the new protocols
     */
    public ApiErrorException missing(String groupId, KafkaError error) {
        return new ApiErrorException(
                hasForgotten(groupId) ? KafkaError.UNKNOWN_MEMBER_ID : error,
                "group \"" + groupId + "\" does not exist or uses another group protocol");
    }

    /** Returns the offsets of a group, which need not have members. */
    public GroupOffsets offsets(String groupId) {
        return offsets.computeIfAbsent(groupId, any -> new GroupOffsets());
    }

    /** Returns the offsets of a group without the commits that wait for replication. */
    public GroupOffsets replicatedOffsets(String groupId) {
        return checkpoints.getOrDefault(groupId, offsets(groupId));
    }

    /** Treats further changes to the offsets of a group as unreplicated, until {@link #endCheckpoint}. */
    public void checkpoint(String groupId) {
        checkpoints.computeIfAbsent(groupId, any -> offsets(groupId).copy());
    }

    /** Keeps the changes since the checkpoint if they have been replicated, and otherwise discards them. */
    public void endCheckpoint(String groupId, boolean isReplicated) {
        GroupOffsets checkpoint = checkpoints.remove(groupId);
        if (checkpoint != null && !isReplicated) {
            offsets.put(groupId, checkpoint);
        }
    }

    /** Applies or discards the pending offsets of a producer whose transaction has ended. */
    public void endTransaction(String groupId, long producerId, boolean isCommitted) {
        offsets(groupId).end(producerId, isCommitted);
        // The checkpoint can still replace the offsets, and the marker is not written again.
        replicatedOffsets(groupId).end(producerId, isCommitted);
    }

    /** Returns the offsets of all groups, with their checkpoints. */
    public Collection<GroupOffsets> offsets() {
        return Stream.concat(offsets.values().stream(), checkpoints.values().stream())
                .toList();
    }

    /** Deletes a group and its offsets. */
    public void delete(String groupId) {
        offsets.remove(groupId);
        Group deleted = byId.remove(groupId);
        if (deleted != null) {
            deleted.dissolve();
        }
    }

    /** Deletes all groups and their offsets. Running members can rejoin. */
    public void clear() {
        offsets.clear();
        checkpoints.clear();
        byId.forEach((groupId, group) -> {
            if (!group.isEmpty()) {
                forgotten.add(groupId);
            }
        });
        byId.values().forEach(Group::dissolve);
        byId.clear();
    }

    @Override
    public Future<?> after(Duration delay, Runnable task) {
        return clock.after(delay, task);
    }
}
