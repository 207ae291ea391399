package dev.wirecord.net.internal.dispatch;

import dev.wirecord.entity.Entity;
import java.util.UUID;

/** A topic as a message identifies it: by its name, or by its id and the name "". */
record TopicKey(String name, UUID id) {

    static final UUID NO_ID = new UUID(0, 0);

    static TopicKey of(UUID id) {
        return new TopicKey("", id);
    }

    static TopicKey of(Entity entity) {
        return new TopicKey(entity.name().orElse(""), entity.topicId().orElse(NO_ID));
    }
}
