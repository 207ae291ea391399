package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Passes entities to the caller's mapper. */
record EntityRenamer(EntityMapper mapper, boolean isRequest) implements EntityHandler {

    EntityRenamer {
        Objects.requireNonNull(mapper, "mapper");
    }

    @Override
    public @Nullable String onName(EntityType type, String name, @Nullable UUID topicId) {
        // Metadata looks a topic up by its id and ignores the name, so an own name must not vouch for a foreign id.
        return isRequest && topicId != null && !mapper.keepsTopicId(topicId) ? null : mapper.map(type, name);
    }

    @Override
    public boolean onTopicId(UUID topicId) {
        return mapper.keepsTopicId(topicId);
    }

    @Override
    public @Nullable String onPattern(Entity pattern) {
        return mapper.mapPattern(pattern);
    }
}
