package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import org.jspecify.annotations.Nullable;

/** Translates the codes of Kafka's config resource types, ACL resource types and ACL pattern types. */
final class ResourceTypes {

    /** The only resource type that ListConfigResources v0 lists. */
    static final int CLIENT_METRICS = 16;

    /** The only pattern type of ACL APIs in version 0. */
    static final int LITERAL = 3;

    private ResourceTypes() {}

    /** Returns the entity type of a config resource; null for brokers, broker loggers and client metrics. */
    static @Nullable EntityType ofConfig(int code) {
        return switch (code) {
            case 2 -> EntityType.TOPIC_NAME;
            case 32 -> EntityType.GROUP_ID;
            case 4, 8, CLIENT_METRICS -> null;
            default -> throw new UnsupportedEntityException("unknown config resource type " + code);
        };
    }

    /** Returns the entity type of an ACL resource; null for the cluster, delegation tokens and users. */
    static @Nullable EntityType ofAcl(int code) {
        return switch (code) {
            case 2 -> EntityType.TOPIC_NAME;
            case 3 -> EntityType.GROUP_ID;
            case 5 -> EntityType.TRANSACTIONAL_ID;
            case 4, 6, 7 -> null;
            default -> EntityType.UNKNOWN;
        };
    }

    static PatternType ofPattern(int code) {
        return switch (code) {
            case 2 -> PatternType.MATCH;
            case LITERAL -> PatternType.LITERAL;
            case 4 -> PatternType.PREFIXED;
            default -> PatternType.ANY;
        };
    }
}
