package dev.wirecord.net.internal;

import dev.wirecord.schema.EntityType;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A request as the pipeline passes it to the rules: its record, and what the record alone does not show. */
public interface RuleInput {
    /** Returns the request record. */
    Object body();

    /**
     * Returns the topics or groups of the request. Topics include those that it has only the id of, and those of its
     * fetch session. The first call can block, while it queries the broker for topic names.
     */
    Set<String> names(EntityType type);

    /** Receives a check of whether the rules have been reset since they were evaluated for this request. */
    default void trackReset(BooleanSupplier wereReset) {}
}
