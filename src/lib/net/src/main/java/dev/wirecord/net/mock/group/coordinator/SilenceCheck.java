package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.Group;
import dev.wirecord.net.mock.group.Groups;
import dev.wirecord.net.mock.group.classic.ClassicGroup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds out which of a group's current members are silent, and expires them. The caller polls it under the cluster lock. */
public final class SilenceCheck {

    private final String groupId;
    private final Groups groups;
    private final Heartbeats heartbeats;
    private final long start;
    private final Set<String> candidates;

    /** Members cannot send heartbeats while they wait for a JoinGroup or SyncGroup response. */
    private final Set<String> blocked = new HashSet<>();

    private final List<String> expired = new ArrayList<>();

    SilenceCheck(String groupId, Groups groups, Heartbeats heartbeats) {
        this.groupId = groupId;
        this.groups = groups;
        this.heartbeats = heartbeats;
        this.start = heartbeats.sequence();
        this.candidates = members().stream().map(AssignedMember::id).collect(Collectors.toSet());
    }

    private List<AssignedMember> members() {
        return groups.find(groupId).map(Group::assignments).orElse(List.of());
    }

    /** Expires the disconnected members, and returns whether all others have sent a heartbeat since the check began. */
    public boolean poll() {
        if (groups.find(groupId).orElse(null) instanceof ClassicGroup classic) {
            candidates.stream().filter(classic::awaitsResponse).forEach(blocked::add);
        }
        expire(member -> !heartbeats.isConnected(groupId, member));
        return members().stream().noneMatch(member -> candidates.contains(member.id()) && isSilent(member));
    }

    /** Expires the members that are still silent, and returns the client ids of all that this check has expired. */
    public List<String> finish() {
        poll();
        expire(member -> isSilent(member) && !blocked.contains(member.id()));
        return List.copyOf(expired);
    }

    private boolean isSilent(AssignedMember member) {
        return !heartbeats.hasHeartbeatAfter(groupId, member, start);
    }

    private void expire(Predicate<AssignedMember> condition) {
        for (AssignedMember member : members()) {
            if (candidates.contains(member.id()) && condition.test(member)) {
                // Looked up each time, because removing a member can convert the group to the classic protocol.
                groups.find(groupId).ifPresent(group -> group.expel(member.id()));
                expired.add(member.client().id());
            }
        }
    }
}
