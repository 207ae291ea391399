package dev.wirecord.explorer.inspect;

import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.Uuids;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects the topics and groups of one exchange, and passes topic ids and broker addresses on to the cluster view. */
final class EntityNames {

    private final ClusterView cluster;
    private final Set<String> topics = new LinkedHashSet<>();
    private final Set<String> groups = new LinkedHashSet<>();

    EntityNames(ClusterView cluster) {
        this.cluster = cluster;
    }

    void addAll(List<Entity> entities) {
        for (Entity entity : entities) {
            if (!entity.isPattern()) {
                add(entity.type(), entity.name().orElse(null), entity.topicId().orElse(null));
            }
        }
    }

    /** Adds the names in a partly decoded message, which {@link Entities} rejects as a whole. */
    void addAll(MessageTree tree) {
        tree.values().ifPresent(values -> addAll(tree.schema().body(), values));
    }

    private void addAll(StructSchema struct, FieldValues values) {
        UUID id = values.get("TopicId") instanceof UUID uuid && !uuid.equals(new UUID(0, 0)) ? uuid : null;
        if (id != null) {
            add(EntityType.TOPIC_NAME, topicName(struct, values), id);
        }
        if (values.get("Port") instanceof Integer port && values.get("Host") instanceof String host) {
            cluster.addBroker((int) Fields.number(values, "NodeId", -1), host, port);
        }
        for (FieldSchema field : struct.fields()) {
            Object value = values.get(field.name());
            StructSchema nested = field.struct();
            for (Object element : value instanceof List<?> list ? list : Collections.singletonList(value)) {
                if (element instanceof String name && !name.isEmpty()) {
                    add(field.entityType(), name, null);
                } else if (nested != null && element instanceof FieldValues fields) {
                    addAll(nested, fields);
                }
            }
        }
    }

    private static @Nullable String topicName(StructSchema struct, FieldValues values) {
        for (FieldSchema field : struct.fields()) {
            if (field.entityType() == EntityType.TOPIC_NAME && values.get(field.name()) instanceof String name) {
                return name;
            }
        }
        return null;
    }

    private void add(EntityType type, @Nullable String name, @Nullable UUID id) {
        if (type == EntityType.GROUP_ID && name != null) {
            groups.add(name);
        } else if (type == EntityType.TOPIC_NAME && name != null) {
            topics.add(name);
            if (id != null) {
                cluster.addTopic(name, id);
            }
        } else if (type == EntityType.TOPIC_NAME && id != null) {
            topics.add(Uuids.toBase64(id));
        }
    }

    /** Returns the names and unresolved ids collected so far; changes to the set are kept. */
    Set<String> rawTopics() {
        return topics;
    }

    /** Returns the topics. Ids are resolved last, because the response may have revealed them. */
    List<String> topics() {
        if (topics.isEmpty()) {
            return List.of();
        }
        Set<String> resolved = new LinkedHashSet<>();
        for (String topic : topics) {
            resolved.add(cluster.resolve(topic));
        }
        return List.copyOf(resolved);
    }

    List<String> groups() {
        return groups.isEmpty() ? List.of() : List.copyOf(groups);
    }
}
