package dev.wirecord.net.internal.guard;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Secrets;
import dev.wirecord.plan.EntityField;
import dev.wirecord.plan.EntityField.Role;
import dev.wirecord.plan.EntityFields;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A field that a guard reads.
 *
 * @param path the schema's names from the message to the field, such as {@code TopicData.Name}
 * @param need what a field must have for the guard to find it
 * @param value the entity type, name or type that it must have
 */
record GuardedField(String path, FieldSchema field, Need need, String value) {

    enum Need {
        ENTITY_TYPE,
        NAME,
        TYPE
    }

    private static final Set<String> ADDRESS_FIELDS = Set.of("NodeId", "BrokerId", "LeaderId", "Host", "Port");
    private static final Set<String> CONFIG_FIELDS = Set.of("Name", "Key", "Value", "IsSensitive");

    /** Returns the fields that a guard reads in one version of Kafka's schema. */
    static List<GuardedField> required(Guard guard, MessageSchema kafka, int version) {
        List<GuardedField> fields = new ArrayList<>();
        collect(kafka.body(), "", version, fields, struct -> required(guard, kafka, version, struct));
        return fields;
    }

    /** Returns all that a guard could find in one version of a schema. */
    static List<GuardedField> offered(MessageSchema message, int version) {
        List<GuardedField> fields = new ArrayList<>();
        collect(
                message.body(),
                "",
                version,
                fields,
                struct -> Stream.concat(
                        EntityFields.of(message, version, struct).stream()
                                .filter(entity -> entity.role() == Role.NAME || entity.role() == Role.TOPIC_ID)
                                .map(GuardedField::of),
                        present(struct, version).flatMap(field -> Stream.of(byName(field), byType(field)))));
        return fields;
    }

    private static void collect(
            StructSchema struct,
            String path,
            int version,
            List<GuardedField> all,
            Function<StructSchema, Stream<GuardedField>> selection) {
        selection
                .apply(struct)
                .map(each -> new GuardedField(path + each.path, each.field, each.need, each.value))
                .distinct()
                .forEach(all::add);
        for (FieldSchema field : present(struct, version).toList()) {
            StructSchema nested = field.struct();
            if (nested != null) {
                collect(nested, path + field.name() + ".", version, all, selection);
            }
        }
    }

    private static Stream<GuardedField> required(Guard guard, MessageSchema kafka, int version, StructSchema struct) {
        boolean isResponse = kafka.type() == MessageType.RESPONSE;
        return switch (guard) {
            case ENTITIES, RENAME -> entities(kafka, version, struct);
            case RECORDS ->
                (isResponse ? Set.of(ApiKeys.FETCH, ApiKeys.SHARE_FETCH) : Set.of(ApiKeys.PRODUCE))
                                .contains(kafka.apiKey())
                        ? EntityFields.of(kafka, version, struct).stream()
                                .filter(entity -> entity.type() == EntityType.TOPIC_NAME)
                                .map(GuardedField::of)
                        : Stream.empty();
            case ADDRESSES ->
                isResponse && BrokerAddresses.areIn(kafka.apiKey())
                        ? beside("Host", ADDRESS_FIELDS, struct, version)
                        : Stream.empty();
            case MASKING ->
                Secrets.carriesConfigs(kafka.apiKey())
                        ? Stream.concat(
                                beside("Value", CONFIG_FIELDS, struct, version),
                                beside("ErrorMessage", Set.of("ErrorMessage"), struct, version))
                        : present(struct, version)
                                .filter(field -> field.type() == ScalarType.RECORDS)
                                .map(GuardedField::byType);
        };
    }

    private static Stream<GuardedField> entities(MessageSchema kafka, int version, StructSchema struct) {
        List<GuardedField> fields = new ArrayList<>();
        for (EntityField entity : EntityFields.of(kafka, version, struct)) {
            Role role = entity.role();
            FieldSchema qualifier = entity.qualifier();
            // Without a resource type it is no entity, as in version 0 of ListConfigResources.
            if (role != Role.CONFIG_RESOURCE || qualifier != null) {
                fields.add(of(entity));
            }
            // A topic's name and id are each other's qualifier.
            if (role != Role.NAME && role != Role.TOPIC_ID && qualifier != null) {
                fields.add(byName(qualifier));
            }
            if (role == Role.ACL_RESOURCE || role == Role.ACL_FILTER) {
                present(struct, version)
                        .filter(field -> field.name().contains("PatternType"))
                        .forEach(field -> fields.add(byName(field)));
            }
        }
        return fields.stream();
    }

    /** Selects fields by name, if the struct has a certain one. */
    private static Stream<GuardedField> beside(String name, Set<String> names, StructSchema struct, int version) {
        return present(struct, version).anyMatch(field -> field.name().equals(name))
                ? present(struct, version)
                        .filter(field -> names.contains(field.name()))
                        .map(GuardedField::byName)
                : Stream.empty();
    }

    private static Stream<FieldSchema> present(StructSchema struct, int version) {
        return struct.fields().stream().filter(field -> field.isPresent(version));
    }

    private static GuardedField of(EntityField entity) {
        FieldSchema field = entity.field();
        return switch (entity.role()) {
            case NAME ->
                new GuardedField(
                        field.name(), field, Need.ENTITY_TYPE, entity.type().name());
            // TopicId and TopicIds are interchangeable.
            case TOPIC_ID -> new GuardedField(field.name(), field, Need.NAME, "TopicId");
            default -> byName(field);
        };
    }

    private static GuardedField byName(FieldSchema field) {
        return new GuardedField(field.name(), field, Need.NAME, field.name());
    }

    private static GuardedField byType(FieldSchema field) {
        return new GuardedField(field.name(), field, Need.TYPE, field.type().kafkaName());
    }

    /** Returns whether a guard finds this field and another in the same way. */
    boolean isLike(GuardedField other) {
        return need == other.need && value.equals(other.value);
    }
}
