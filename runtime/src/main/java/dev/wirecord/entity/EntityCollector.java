package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects entities and leaves them unchanged. */
final class EntityCollector implements EntityHandler {

    private final int limit;
    private final List<Entity> entities = new ArrayList<>();

    EntityCollector(int limit) {
        this.limit = limit;
    }

    List<Entity> entities() {
        return Collections.unmodifiableList(entities);
    }

    @Override
    public String onName(EntityType type, String name, @Nullable UUID topicId) {
        add(new Entity(type, name, topicId, null));
        return name;
    }

    @Override
    public boolean onTopicId(UUID topicId) {
        add(new Entity(EntityType.TOPIC_NAME, null, topicId, null));
        return true;
    }

    @Override
    public String onPattern(Entity pattern) {
        add(pattern);
        return pattern.name().orElse("");
    }

    private void add(Entity entity) {
        if (entities.size() == limit) {
            throw Entities.tooMany(limit);
        }
        entities.add(entity);
    }
}
