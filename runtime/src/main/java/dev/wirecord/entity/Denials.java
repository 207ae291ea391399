package dev.wirecord.entity;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.schema.EntityType;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Notes where a request has entities that a policy denies, and leaves them unchanged. */
final class Denials implements EntityHandler {

    private final FrameCursor in;
    private final Function<Entity, KafkaError> policy;

    /** By the position after the entity's field. */
    private final NavigableMap<Integer, KafkaError> errors = new TreeMap<>();

    Denials(FrameCursor in, Function<Entity, KafkaError> policy) {
        this.in = in;
        this.policy = policy;
    }

    /** Returns a live view of the denials in a range of bytes. */
    NavigableMap<Integer, KafkaError> between(int start, int end) {
        return errors.subMap(start, false, end, true);
    }

    @Override
    public String onName(EntityType type, String name, @Nullable UUID topicId) {
        check(new Entity(type, name, topicId, null));
        return name;
    }

    @Override
    public boolean onTopicId(UUID topicId) {
        check(new Entity(EntityType.TOPIC_NAME, null, topicId, null));
        return true;
    }

    @Override
    public String onPattern(Entity pattern) {
        check(pattern);
        return pattern.name().orElse("");
    }

    private void check(Entity entity) {
        KafkaError error = Objects.requireNonNull(policy.apply(entity), "the policy returned null instead of NONE");
        if (error != KafkaError.NONE) {
            errors.putIfAbsent(in.position(), error);
        }
    }
}
