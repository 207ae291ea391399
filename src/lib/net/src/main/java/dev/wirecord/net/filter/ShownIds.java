package dev.wirecord.net.filter;

import dev.wirecord.codec.TopicPair;
import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids that a filter has got with the names of topics during one call. If the filter builds a topic from such a name, a new
 * lookup could return the id of a recreated topic, which the client does not mean. Thread-safe.
 */
final class ShownIds {

    /** The topics of each message. They are indexed on demand, because most filters never build a topic from its name. */
    private final List<List<TopicPair>> unindexed = new ArrayList<>();

    /** Has the zero id for a name that has had two ids in one message. */
    private final Map<String, UUID> ids = new HashMap<>();

    synchronized void add(List<TopicPair> topics) {
        unindexed.add(topics);
    }

    /**
     * Returns the id that a name has had in the first message with that name, or null if there was none.
     *
     * @throws IllegalStateException if that message has had two
     */
    synchronized @Nullable UUID idOf(String name) {
        unindexed.forEach(this::index);
        unindexed.clear();
        UUID id = ids.get(name);
        if (Uuids.ZERO.equals(id)) {
            throw new IllegalStateException("the topic " + name + " was recreated and has two ids in one message, so a"
                    + " filter that rebuilds it must keep its topicId");
        }
        return id;
    }

    private void index(List<TopicPair> topics) {
        Map<String, UUID> added = new HashMap<>();
        for (TopicPair topic : topics) {
            added.merge(topic.name(), topic.id(), (first, second) -> first.equals(second) ? first : Uuids.ZERO);
        }
        added.forEach(ids::putIfAbsent);
    }
}
