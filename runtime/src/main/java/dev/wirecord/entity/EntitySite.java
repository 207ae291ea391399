package dev.wirecord.entity;

import dev.wirecord.plan.EntityField;
import dev.wirecord.plan.EntityField.Role;
import dev.wirecord.plan.EntityFields;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.Selector;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.FieldSchema;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An {@link EntityField} with the plans of the fields that qualify it.
 *
 * @param patternType the pattern type of an ACL resource or filter
 */
record EntitySite(
        Role role,
        EntityType type,
        StructPlan struct,
        @Nullable FieldPlan qualifier,
        @Nullable FieldPlan patternType) {

    static final Selector<EntitySite> SELECTOR = EntitySite::select;

    private static final Set<String> PATTERN_TYPES = Set.of("PatternType", "ResourcePatternType", "PatternTypeFilter");

    private static @Nullable EntitySite select(MessagePlan message, StructPlan struct, FieldPlan field) {
        EntityField entity = EntityFields.of(message.schema(), message.version(), struct.schema()).stream()
                .filter(each -> each.field().name().equals(field.schema().name()))
                .findFirst()
                .orElse(null);
        if (entity == null) {
            return null;
        }
        FieldSchema qualifier = entity.qualifier();
        if (entity.role() == Role.TOPIC_ID && qualifier != null && qualifier.isPositional(message.version())) {
            // The name is always visited and reports the id with it.
            return null;
        }
        FieldPlan patternType = struct.fields().stream()
                .filter(each -> PATTERN_TYPES.contains(each.schema().name()))
                .findFirst()
                .orElse(null);
        return new EntitySite(
                entity.role(),
                entity.type(),
                struct,
                qualifier == null ? null : struct.field(qualifier.name()),
                patternType);
    }
}
