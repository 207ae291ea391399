package dev.wirecord.explorer.inspect;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.type.Uuids;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks the partitions of fetch sessions (KIP-227) and share sessions (KIP-932), whose incremental requests name only changes.
 * Sessions are keyed by connection, because clients keep one per broker and open a new one after a reconnect.
 */
final class FetchSessions {

    /** Limits the sum of all weights; a session weighs as much as its partitions, plus a constant. */
    private static final int MAX_WEIGHT = 100_000;

    private static final int SESSION_WEIGHT = 10;

    private static final class Session {
        final Map<String, Set<Integer>> partitions = new LinkedHashMap<>();
        int weight = SESSION_WEIGHT;
        int nextEpoch;

        void add(String topic, int partition) {
            if (partitions
                    .computeIfAbsent(NameText.abbreviate(topic), any -> new HashSet<>())
                    .add(partition)) {
                weight++;
            }
        }

        void forget(String topic, List<Integer> forgotten) {
            Set<Integer> known = partitions.get(topic);
            if (known != null) {
                for (Integer partition : forgotten) {
                    weight -= known.remove(partition) ? 1 : 0;
                }
                if (known.isEmpty()) {
                    partitions.remove(topic);
                }
            }
        }
    }

    /** In the order of their last use. */
    private final Map<ConnectionKey, Session> sessions = new LinkedHashMap<>();

    private int weight;

    /** Applies a decoded request, and replaces {@code topics} with those that it fetches. */
    void apply(ConnectionKey connection, Object request, Set<String> topics) {
        if (request instanceof FetchRequest fetch) {
            // A request that the capture lacks may have removed any partition. ShareAcknowledge also advances the epoch
            // of a share
            // session, so this check is not possible there.
            Session previous = sessions.get(connection);
            Session session = take(connection, previous != null && previous.nextEpoch == fetch.sessionEpoch());
            session.nextEpoch = Math.max(fetch.sessionEpoch() + 1, 1);
            for (var topic : fetch.topics()) {
                String key = key(topic.topic(), topic.topicId());
                topic.partitions().forEach(partition -> session.add(key, partition.partition()));
            }
            fetch.forgottenTopicsData()
                    .forEach(topic -> session.forget(key(topic.topic(), topic.topicId()), topic.partitions()));
            finish(connection, session, fetch.sessionEpoch() >= 0, topics);
        } else if (request instanceof ShareFetchRequest fetch) {
            Session session = take(connection, fetch.shareSessionEpoch() != 0);
            for (var topic : fetch.topics()) {
                String key = key("", topic.topicId());
                topic.partitions().forEach(partition -> session.add(key, partition.partitionIndex()));
            }
            fetch.forgottenTopicsData().forEach(topic -> session.forget(key("", topic.topicId()), topic.partitions()));
            finish(connection, session, fetch.shareSessionEpoch() >= 0, topics);
        }
    }

    private static String key(String name, UUID id) {
        return name.isEmpty() ? Uuids.toBase64(id) : name;
    }

    private Session take(ConnectionKey connection, boolean isIncremental) {
        Session session = sessions.remove(connection);
        weight -= session == null ? 0 : session.weight;
        return session != null && isIncremental ? session : new Session();
    }

    private void finish(ConnectionKey connection, Session session, boolean staysOpen, Set<String> topics) {
        topics.clear();
        topics.addAll(session.partitions.keySet());
        if (staysOpen) {
            sessions.put(connection, session);
            weight += session.weight;
        }
        for (Iterator<Session> oldest = sessions.values().iterator(); weight > MAX_WEIGHT; oldest.remove()) {
            weight -= oldest.next().weight;
        }
    }
}
