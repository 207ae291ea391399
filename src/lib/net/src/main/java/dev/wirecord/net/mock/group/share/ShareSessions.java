package dev.wirecord.net.mock.group.share;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Connection;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.MockRequestContext;
import dev.wirecord.net.mock.group.Groups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The share sessions of all brokers. A session ends on request or with the connection that opened it, and releases its records. */
public final class ShareSessions {

    private static final int MAX_MEMBER_ID_LENGTH = 36;

    /**
     * Identifies a session.
     *
     * @param broker the broker that is read from
     * @param groupId the share group
     * @param memberId the member
     */
    public record Owner(int broker, String groupId, String memberId) {

        /**
         * Returns the owner that a request names.
         *
         * @throws ApiErrorException if the group id or member id is invalid
         */
        public static Owner of(MockRequestContext context, @Nullable String groupId, @Nullable String memberId) {
            if (groupId == null) {
                throw new ApiErrorException(KafkaError.INVALID_REQUEST, "group id must not be null");
            }
            if (memberId == null || memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_LENGTH) {
                throw new ApiErrorException(
                        KafkaError.INVALID_REQUEST, "member id must have 1 to " + MAX_MEMBER_ID_LENGTH + " characters");
            }
            return new Owner(context.broker(), groupId, memberId);
        }
    }

    private final Groups groups;
    private final Connections connections;
    private final Map<Owner, ShareSession> sessions = new HashMap<>();

    /** Creates an empty set of sessions. */
    public ShareSessions(Groups groups, Connections connections) {
        this.groups = groups;
        this.connections = connections;
        connections.onClose(this::disconnected);
    }

    /**
     * Opens a session. If it replaces one, the member keeps its records.
     *
     * @throws ApiErrorException if the connection is closed, because nothing would end the session then
     */
    public ShareSession open(Owner owner, Connection connection) {
        if (!connections.isOpen(connection)) {
            throw new ApiErrorException(KafkaError.SHARE_SESSION_NOT_FOUND, "the connection is closed");
        }
        ShareSession session = new ShareSession(owner, connection);
        sessions.put(owner, session);
        return session;
    }

    /**
     * Returns the session for a subsequent or final request.
     *
     * @throws ApiErrorException if there is no session, or it expects another epoch
     */
    public ShareSession resume(Owner owner, int epoch) {
        if (epoch == ShareSession.INITIAL_EPOCH) {
            throw new ApiErrorException(
                    KafkaError.INVALID_SHARE_SESSION_EPOCH, "only ShareFetch can open a share session");
        }
        ShareSession session = sessions.get(owner);
        if (session == null) {
            throw new ApiErrorException(KafkaError.SHARE_SESSION_NOT_FOUND, "the member has no share session");
        }
        if (epoch != ShareSession.FINAL_EPOCH && !session.advance(epoch)) {
            throw new ApiErrorException(
                    KafkaError.INVALID_SHARE_SESSION_EPOCH, "unexpected share session epoch " + epoch);
        }
        return session;
    }

    /** Returns whether a session has neither ended nor been replaced. */
    public boolean isOpen(ShareSession session) {
        return session.equals(sessions.get(session.owner()));
    }

    /** Ends a session, and releases the member's records in its partitions, but not those acquired from other brokers. */
    public void close(ShareSession session) {
        Owner owner = session.owner();
        sessions.remove(owner);
        if (groups.find(owner.groupId()).orElse(null) instanceof ShareGroup group) {
            session.partitions().stream()
                    .flatMap(id -> group.find(id).stream())
                    .filter(records -> records.broker() == owner.broker())
                    .forEach(records -> records.release(owner.memberId()));
        }
    }

    private void disconnected(Connection connection) {
        List<ShareSession> opened = sessions.values().stream()
                .filter(session -> session.connection().equals(connection))
                .toList();
        opened.forEach(this::close);
    }

    /** Removes the sessions of a stopped broker. The next leaders release their records. */
    public void stopped(int broker) {
        sessions.keySet().removeIf(owner -> owner.broker() == broker);
    }

    /** Removes all sessions. */
    public void clear() {
        sessions.clear();
    }
}
