package dev.wirecord.entity;

import dev.wirecord.schema.EntityType;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides what {@link Entities#rename} does with each entity. Dropping removes the nearest enclosing list element.
 *
 * <p>The mapper is not called for the rest of a dropped element.
 *
 * <p>Null names, empty names, empty regexes and the zero topic id are not entities. The exception is the empty group
 * id, which is a real group in OffsetCommit, OffsetFetch, DescribeGroups and DeleteGroups, and is therefore always
 * mapped.
 *
 * <p>An entity outside any list, such as JoinGroup's {@code GroupId}, cannot be dropped. This includes the cursors of
 * DescribeTopicPartitions. When a client pages through all topics, {@code NextCursor} can name a foreign topic.
 * Passing it on would leak the name, and removing it would end the listing before the tenant's remaining topics, so
 * {@code rename} throws. It cannot happen if the request names its topics.
 */
@FunctionalInterface
@SuppressWarnings("exports") // callers do not need JSpecify
public interface EntityMapper {

    /** Returns the new name of a topic, group or transactional id, or null to drop it. A group id may be empty. */
    @Nullable String map(EntityType type, String name);

    /**
     * Returns whether to keep a topic that has only an id. In requests it is also asked about an id beside a name,
     * because the broker may then use the id and ignore the name.
     *
     * <p>The default keeps every id. Outside a filter chain, a mapper that isolates tenants must override it.
     */
    default boolean keepsTopicId(UUID id) {
        return true;
    }

    /**
     * Returns the new text of a regex, an ACL filter, or a wildcard or prefixed ACL, or null to drop it. For a filter
     * without a name, the empty string leaves it without one. An ElectLeaders request without topics is a pattern
     * without a name, which passes only with the empty string.
     *
     * @throws UnsupportedEntityException by default, because a pattern can match the entities of other tenants
     */
    default @Nullable String mapPattern(Entity pattern) {
        throw new UnsupportedEntityException(
                "patterns are rejected unless EntityMapper.mapPattern is overridden, but found " + pattern);
    }
}
