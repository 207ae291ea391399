package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.Connection;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.AssignedMember;
import java.util.HashMap;
import java.util.Map;

/** Tracks the heartbeats on each open connection. It is separate from the groups, whose members can change protocol. */
final class Heartbeats {

    private record Member(String groupId, String memberId) {}

    private final Connections connections;

    /** The sequence number of each member's latest heartbeat, by connection. */
    private final Map<Connection, Map<Member, Long>> latest = new HashMap<>();

    private long sequence;

    Heartbeats(Connections connections) {
        this.connections = connections;
        connections.onClose(latest::remove);
    }

    /** Records a heartbeat, JoinGroup or SyncGroup request. Even one that fails shows that the client is alive. */
    void add(String groupId, String memberId, MockRequestContext context) {
        Connection connection = Connection.of(context);
        if (connections.isOpen(connection)) {
            latest.computeIfAbsent(connection, any -> new HashMap<>()).put(new Member(groupId, memberId), ++sequence);
        }
    }

    /** Returns the sequence number of the latest heartbeat of any member. */
    long sequence() {
        return sequence;
    }

    /** Returns whether a connection is open on which a member has joined or sent a heartbeat. */
    boolean isConnected(String groupId, AssignedMember member) {
        return hasHeartbeatAfter(groupId, member, 0)
                || connections.hasClient(member.client().address());
    }

    /** Returns whether a member has sent a heartbeat after a sequence number, on a connection that is still open. */
    boolean hasHeartbeatAfter(String groupId, AssignedMember member, long after) {
        Member key = new Member(groupId, member.id());
        return latest.values().stream().anyMatch(members -> members.getOrDefault(key, 0L) > after);
    }

    void clear() {
        latest.clear();
    }
}
