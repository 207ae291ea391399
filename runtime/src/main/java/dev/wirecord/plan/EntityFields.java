package dev.wirecord.plan;

import static dev.wirecord.schema.EntityType.GROUP_ID;
import static dev.wirecord.schema.EntityType.TOPIC_NAME;
import static dev.wirecord.schema.EntityType.TRANSACTIONAL_ID;
import static dev.wirecord.schema.EntityType.UNKNOWN;

import dev.wirecord.plan.EntityField.Role;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the fields that refer to topics, groups and transactional ids: by {@code entityType}, by the name {@code
 * TopicId}, and by a table of what Kafka's schemas leave unmarked.
 */
public final class EntityFields {

    /** A row of the table. It goes by API key, because a registry may rename messages. */
    private record Rule(
            String field,
            Role role,
            EntityType type,
            @Nullable String qualifier,
            Set<Integer> apiKeys) {}

    // ApiKeys is in a package that depends on this one.
    private static final Set<Integer> FIND_COORDINATOR = Set.of(10);
    private static final Set<Integer> JOIN_GROUP = Set.of(11);
    private static final Set<Integer> SYNC_GROUP = Set.of(14);
    private static final Set<Integer> DESCRIBE_GROUPS = Set.of(15);
    private static final Set<Integer> CLASSIC_GROUP_APIS = Set.of(11, 14, 15);
    private static final Set<Integer> ACL_APIS = Set.of(29, 30, 31);
    private static final Set<Integer> CONFIG_APIS = Set.of(32, 33, 44, 74);
    private static final Set<Integer> ENVELOPE = Set.of(58);
    private static final Set<Integer> LIST_TRANSACTIONS = Set.of(66);
    private static final Set<Integer> CONSUMER_GROUP_APIS = Set.of(68, 69);
    private static final Set<Integer> SHARE_GROUP_STATE_APIS = Set.of(83, 84, 85, 86, 87);
    private static final Set<Integer> STREAMS_GROUP_HEARTBEAT = Set.of(88);

    private static final List<Rule> STRING_RULES = List.of(
            new Rule("GroupId", Role.NAME, GROUP_ID, null, SHARE_GROUP_STATE_APIS),
            new Rule("ResourceName", Role.CONFIG_RESOURCE, UNKNOWN, "ResourceType", CONFIG_APIS),
            new Rule("Value", Role.CONFIG_VALUE, TOPIC_NAME, "Name", CONFIG_APIS),
            new Rule("ResourceName", Role.ACL_RESOURCE, UNKNOWN, "ResourceType", ACL_APIS),
            new Rule("ResourceNameFilter", Role.ACL_FILTER, UNKNOWN, "ResourceTypeFilter", ACL_APIS),
            new Rule("Key", Role.COORDINATOR_KEY, UNKNOWN, "KeyType", FIND_COORDINATOR),
            new Rule("CoordinatorKeys", Role.COORDINATOR_KEY, UNKNOWN, "KeyType", FIND_COORDINATOR),
            new Rule("ProtocolType", Role.PROTOCOL_TYPE, UNKNOWN, null, CLASSIC_GROUP_APIS),
            new Rule("SubscribedTopicRegex", Role.REGEX, TOPIC_NAME, null, CONSUMER_GROUP_APIS),
            new Rule("SourceTopicRegex", Role.REGEX, TOPIC_NAME, null, STREAMS_GROUP_HEARTBEAT),
            new Rule("TransactionalIdPattern", Role.REGEX, TRANSACTIONAL_ID, null, LIST_TRANSACTIONS));

    private static final List<Rule> BYTES_RULES = List.of(
            new Rule("Metadata", Role.SUBSCRIPTION, TOPIC_NAME, null, JOIN_GROUP),
            new Rule("MemberMetadata", Role.SUBSCRIPTION, TOPIC_NAME, null, DESCRIBE_GROUPS),
            new Rule("Assignment", Role.ASSIGNMENT, TOPIC_NAME, null, SYNC_GROUP),
            new Rule("MemberAssignment", Role.ASSIGNMENT, TOPIC_NAME, null, DESCRIBE_GROUPS),
            new Rule("RequestData", Role.EMBEDDED_MESSAGE, UNKNOWN, null, ENVELOPE),
            new Rule("ResponseData", Role.EMBEDDED_MESSAGE, UNKNOWN, null, ENVELOPE));

    private EntityFields() {}

    /** Returns the fields of a struct that refer to entities in a version, without those of nested structs. */
    public static List<EntityField> of(MessageSchema message, int version, StructSchema struct) {
        List<FieldSchema> fields =
                struct.fields().stream().filter(each -> each.isPresent(version)).toList();
        return fields.stream()
                .map(field -> classify(message.apiKey(), field, fields))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable EntityField classify(int apiKey, FieldSchema field, List<FieldSchema> fields) {
        FieldType value = field.type() instanceof ArrayType array ? array.element() : field.type();
        List<Rule> rules =
                value == ScalarType.STRING ? STRING_RULES : value == ScalarType.BYTES ? BYTES_RULES : List.of();
        // The table comes first, so that a later entityType on a regex or key does not turn it into a plain name.
        for (Rule rule : rules) {
            if (rule.apiKeys.contains(apiKey) && rule.field.equals(field.name())) {
                return new EntityField(field, rule.role, rule.type, named(fields, rule.qualifier));
            }
        }
        FieldSchema topicId = named(fields, "TopicId");
        List<FieldSchema> topicNames = fields.stream()
                .filter(each -> each.type() == ScalarType.STRING && each.entityType() == TOPIC_NAME)
                .toList();
        // With several names, nothing says which of them the id belongs to.
        boolean isPaired = topicId != null && topicId.type() == ScalarType.UUID && topicNames.size() == 1;
        if (value == ScalarType.UUID
                && (field.name().equals("TopicId") || field.name().equals("TopicIds"))) {
            FieldSchema name = isPaired && field.equals(topicId) ? topicNames.get(0) : null;
            return new EntityField(field, Role.TOPIC_ID, TOPIC_NAME, name);
        }
        EntityType type = field.entityType();
        if (value == ScalarType.STRING && (type == TOPIC_NAME || type == GROUP_ID || type == TRANSACTIONAL_ID)) {
            return new EntityField(field, Role.NAME, type, isPaired && topicNames.contains(field) ? topicId : null);
        }
        return null;
    }

    private static @Nullable FieldSchema named(List<FieldSchema> fields, @Nullable String name) {
        return fields.stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .orElse(null);
    }
}
