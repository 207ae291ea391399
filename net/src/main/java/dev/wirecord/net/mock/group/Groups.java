package dev.wirecord.net.mock.group;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Clock;
import dev.wirecord.net.mock.Refusal;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;

/** All groups of a cluster with their offsets. */
public final class Groups implements Timer {

    private final Clock clock;
    private final NavigableMap<String, Group> byId = new TreeMap<>();
    private final Map<String, GroupOffsets> offsets = new TreeMap<>();

    /** Groups that were forgotten with their members, who do not know it yet. */
    private final Set<String> forgotten = new HashSet<>();

    /** No groups yet. */
    public Groups(Clock clock) {
        this.clock = clock;
    }

    /** The time of the cluster, in milliseconds since 1970. */
    public long millis() {
        return clock.millis();
    }

    /** The group of that name. */
    public Optional<Group> find(String groupId) {
        return Optional.ofNullable(byId.get(groupId));
    }

    /** All groups, by their names. */
    public Map<String, Group> all() {
        return Map.copyOf(byId);
    }

    /** Adds a group, in place of an empty one of that name, whose offsets stay. */
    public <G extends Group> G put(String groupId, G group) {
        forgotten.remove(groupId);
        Group former = byId.put(groupId, group);
        if (former != null) {
            former.dissolve();
        }
        return group;
    }

    /** Whether a group is gone with its members, who do not know it yet. */
    public boolean hasForgotten(String groupId) {
        return forgotten.contains(groupId);
    }

    /**
     * What a client is told of a group that it takes for its own.
     *
     * @param error what brokers say, after which clients of the new protocols do not go on
     */
    public Refusal missing(String groupId, KafkaError error) {
        return new Refusal(
                hasForgotten(groupId) ? KafkaError.UNKNOWN_MEMBER_ID : error,
                "group \"" + groupId + "\" does not exist or uses another group protocol");
    }

    /** The offsets of a group, which it may have without members. */
    public GroupOffsets offsets(String groupId) {
        return offsets.computeIfAbsent(groupId, any -> new GroupOffsets());
    }

    /** The offsets of all groups. */
    public Collection<GroupOffsets> offsets() {
        return offsets.values();
    }

    /** Forgets a group and its offsets. */
    public void delete(String groupId) {
        offsets.remove(groupId);
        Group deleted = byId.remove(groupId);
        if (deleted != null) {
            deleted.dissolve();
        }
    }

    /** Forgets all groups and their offsets. Members that go on can join again. */
    public void clear() {
        offsets.clear();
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
