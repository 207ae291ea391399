package dev.wirecord.net.filter;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.plan.EntityField;
import dev.wirecord.plan.EntityFields;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Tells from a message's schema which entities its frames can have, so that filters need not read the others. */
final class EntitySchemas {

    private EntitySchemas() {}

    /** Returns whether any version of a message has an entity. */
    static boolean hasEntities(MessageSchema message) {
        return IntStream.rangeClosed(
                        message.versions().lowest(), message.versions().highest())
                .anyMatch(version -> has(message, version, message.body(), field -> true));
    }

    /** Returns whether a version of a message has a topic id. */
    static boolean hasTopicIds(MessageCodec<?> codec, int version) {
        MessagePlan plan = MessagePlan.of(codec, version);
        MessageSchema message = plan.schema();
        return plan.derive(
                EntitySchemas.class,
                Boolean.class,
                () -> has(message, version, message.body(), field -> field.role() == EntityField.Role.TOPIC_ID));
    }

    private static boolean has(MessageSchema message, int version, StructSchema struct, Predicate<EntityField> test) {
        return EntityFields.of(message, version, struct).stream().anyMatch(test)
                || struct.fields().stream()
                        .filter(field -> field.isPresent(version))
                        .map(FieldSchema::struct)
                        .anyMatch(nested -> nested != null && has(message, version, nested, test));
    }
}
