package dev.wirecord.entity;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.schema.EntityType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Notes where a request has entities that a policy denies, and leaves them unchanged. */
final class Denials implements EntityHandler {

    private final FrameCursor in;
    private final Function<Entity, KafkaError> policy;

    /** The position after each denied entity's field, in ascending order. */
    private int[] positions = new int[8];

    private final List<KafkaError> errors = new ArrayList<>();

    Denials(FrameCursor in, Function<Entity, KafkaError> policy) {
        this.in = in;
        this.policy = policy;
    }

    /** Returns the error of the first denial in a range of bytes, or null if there is none. */
    @Nullable KafkaError first(int start, int end) {
        int index = indexAfter(start);
        return index < errors.size() && positions[index] <= end ? errors.get(index) : null;
    }

    /** Forgets the denials in a range of bytes. */
    void allow(int start, int end) {
        int from = indexAfter(start);
        int to = indexAfter(end);
        System.arraycopy(positions, to, positions, from, errors.size() - to);
        errors.subList(from, to).clear();
    }

    private int indexAfter(int position) {
        int index = Arrays.binarySearch(positions, 0, errors.size(), position + 1);
        return index < 0 ? ~index : index;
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
        int count = errors.size();
        if (error != KafkaError.NONE && (count == 0 || positions[count - 1] != in.position())) {
            if (count == positions.length) {
                positions = Arrays.copyOf(positions, 2 * count);
            }
            positions[count] = in.position();
            errors.add(error);
        }
    }
}
