package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Passes a limited number of entities to another handler. */
final class LimitedHandler implements EntityHandler {

    private final EntityHandler handler;
    private final int limit;
    private int count;

    LimitedHandler(EntityHandler handler, int limit) {
        this.handler = handler;
        this.limit = limit;
    }

    @Override
    public @Nullable String onName(EntityType type, String name, @Nullable UUID topicId) {
        count();
        return handler.onName(type, name, topicId);
    }

    @Override
    public boolean onTopicId(UUID topicId) {
        count();
        return handler.onTopicId(topicId);
    }

    @Override
    public @Nullable String onPattern(Entity pattern) {
        count();
        return handler.onPattern(pattern);
    }

    private void count() {
        if (count++ == limit) {
            throw new UnsupportedEntityException("a message must have at most " + limit + " entities");
        }
    }
}
