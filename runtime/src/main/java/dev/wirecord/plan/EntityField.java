package dev.wirecord.plan;

import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import org.jspecify.annotations.Nullable;

/**
 * A field that names topics, groups or transactional ids, or that says how to read such a field.
 *
 * @param field the field, which may be an array
 * @param role how to interpret its values
 * @param type the entity type; {@code UNKNOWN} where it depends on another field
 * @param qualifier the field of the same struct that the role describes, or null if this version lacks it
 */
public record EntityField(
        FieldSchema field,
        Role role,
        EntityType type,
        @Nullable FieldSchema qualifier) {

    /** The ways in which a field refers to entities. */
    public enum Role {
        /** A name. The qualifier is the id of the same topic. */
        NAME,
        /** A topic id. The qualifier is the name of the same topic. */
        TOPIC_ID,
        /** A regular expression. */
        REGEX,
        /** The name of a config resource. The qualifier is the resource type. */
        CONFIG_RESOURCE,
        /** A config value, which may be a topic name. The qualifier is the config's name. */
        CONFIG_VALUE,
        /** The resource name of an ACL binding. The qualifier is the resource type. */
        ACL_RESOURCE,
        /** The resource name of an ACL filter. The qualifier is the resource type. */
        ACL_FILTER,
        /** A FindCoordinator key. The qualifier is the key type, which only requests have. */
        COORDINATOR_KEY,
        /** The protocol type of a group, which precedes its subscriptions and assignments. */
        PROTOCOL_TYPE,
        /** Bytes that hold a subscription if the protocol type is "consumer". */
        SUBSCRIPTION,
        /** Bytes that hold an assignment if the protocol type is "consumer". */
        ASSIGNMENT,
        /** Bytes that hold another request or response. */
        EMBEDDED_MESSAGE
    }
}
