package dev.wirecord.net.internal.fetch;

import dev.wirecord.entity.Entity;
import java.util.Comparator;
import java.util.UUID;

/**
 * A topic as a message identifies it: by its name, or by its id and the name "". Comparable, so that hash maps stay fast if a
 * client chooses colliding keys.
 */
public record TopicKey(String name, UUID id) implements Comparable<TopicKey> {

    static final UUID NO_ID = new UUID(0, 0);

    private static final Comparator<TopicKey> ORDER =
            Comparator.comparing(TopicKey::name).thenComparing(TopicKey::id);

    public static TopicKey of(UUID id) {
        return new TopicKey("", id);
    }

    public static TopicKey of(Entity entity) {
        return new TopicKey(entity.name().orElse(""), entity.topicId().orElse(NO_ID));
    }

    @Override
    public int compareTo(TopicKey other) {
        return ORDER.compare(this, other);
    }
}
