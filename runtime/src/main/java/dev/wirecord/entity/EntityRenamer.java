package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Passes entities to the caller's mapper. */
final class EntityRenamer implements EntityHandler {

    private final EntityMapper mapper;
    private final boolean isRequest;
    private final int limit;
    private int count;

    EntityRenamer(EntityMapper mapper, boolean isRequest, int limit) {
        this.mapper = Objects.requireNonNull(mapper, "mapper");
        this.isRequest = isRequest;
        this.limit = limit;
    }

    @Override
    public @Nullable String onName(EntityType type, String name, @Nullable UUID topicId) {
        count();
        // Metadata looks a topic up by its id and ignores the name, so an own name must not vouch for a foreign id.
        return isRequest && topicId != null && !mapper.keepsTopicId(topicId) ? null : mapper.map(type, name);
    }

    @Override
    public boolean onTopicId(UUID topicId) {
        count();
        return mapper.keepsTopicId(topicId);
    }

    @Override
    public @Nullable String onPattern(Entity pattern) {
        count();
        return mapper.mapPattern(pattern);
    }

    private void count() {
        if (count++ == limit) {
            throw Entities.tooMany(limit);
        }
    }
}
