package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Receives what an {@link EntityWalk} finds. Returning null or false drops the entity. */
interface EntityHandler {

    /** Returns the new name. */
    @Nullable String onName(EntityType type, String name, @Nullable UUID topicId);

    /** Returns whether to keep a topic that has only an id. */
    boolean onTopicId(UUID topicId);

    /** Returns the new pattern. */
    @Nullable String onPattern(Entity pattern);
}
