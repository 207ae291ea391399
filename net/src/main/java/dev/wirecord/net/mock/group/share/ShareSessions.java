package dev.wirecord.net.mock.group.share;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Which partitions members read from which broker, so that they need not say it each time. */
public final class ShareSessions {

    /** The epoch of the request that ends a session. */
    public static final int LAST = -1;

    private static final int FIRST = 0;

    /**
     * Who has a session.
     *
     * @param broker the broker that is read from
     * @param groupId the share group
     * @param memberId the member
     */
    public record Owner(int broker, String groupId, String memberId) {}

    private static final class Session {

        private final Set<TopicIdPartition> partitions = new LinkedHashSet<>();
        private int next = FIRST;
    }

    private final Map<Owner, Session> sessions = new HashMap<>();

    /** No sessions. */
    public ShareSessions() {}

    /**
     * Takes the next request of a session, or the first one.
     *
     * @return the partitions of the session, which the request may change
     * @throws Refusal when the session is unknown, or a request was lost
     */
    public Set<TopicIdPartition> proceed(Owner owner, int epoch) {
        if (epoch == FIRST) {
            sessions.put(owner, new Session());
        }
        Session session = sessions.get(owner);
        if (session == null) {
            throw new Refusal(KafkaError.SHARE_SESSION_NOT_FOUND, "The member has no session.");
        }
        if (epoch == LAST) {
            sessions.remove(owner);
        } else if (epoch != session.next) {
            throw new Refusal(KafkaError.INVALID_SHARE_SESSION_EPOCH, "The session expects " + session.next + ".");
        }
        session.next = session.next == Integer.MAX_VALUE ? FIRST + 1 : session.next + 1;
        return session.partitions;
    }

    /** Forgets the sessions of a broker that has been stopped. */
    public void stopped(int broker) {
        sessions.keySet().removeIf(owner -> owner.broker() == broker);
    }

    /** Forgets all sessions. */
    public void clear() {
        sessions.clear();
    }
}
