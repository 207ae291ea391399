package dev.wirecord.plan;

import org.jspecify.annotations.Nullable;

/**
 * Picks the fields that a walk visits. It is asked once per message and version.
 *
 * @param <R> what the walk needs to know about a selected field
 */
@FunctionalInterface
public interface Selector<R> {

    /** Returns the role of a scalar field or an array of scalars, or null to skip it. */
    @Nullable R select(MessagePlan message, StructPlan struct, FieldPlan field);
}
