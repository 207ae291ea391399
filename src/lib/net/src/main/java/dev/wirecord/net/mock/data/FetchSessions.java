package dev.wirecord.net.mock.data;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fetch session cache of one broker. It evicts the oldest session when it is full. */
final class FetchSessions {

    /** The default of max.incremental.fetch.session.cache.slots. */
    private static final int MAX_SESSIONS = 1000;

    private final Map<Integer, FetchSession> sessions = new LinkedHashMap<>();
    private int last;

    FetchSession begin(boolean usesTopicIds, List<FetchTarget> targets) {
        last = last == Integer.MAX_VALUE ? 1 : last + 1;
        FetchSession session = new FetchSession(last, usesTopicIds, targets);
        sessions.put(last, session);
        if (sessions.size() > MAX_SESSIONS) {
            sessions.remove(sessions.keySet().iterator().next());
        }
        return session;
    }

    Optional<FetchSession> find(int id) {
        return Optional.ofNullable(sessions.get(id));
    }

    void end(int id) {
        sessions.remove(id);
    }
}
