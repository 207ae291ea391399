package dev.wirecord.rejection;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a request body, or of the elements of one of its arrays.
 *
 * @param struct the layout if it is a struct
 * @param scalars the array if its elements are not structs
 */
record RequestShape(@Nullable StructPlan struct, @Nullable FieldPlan scalars) {

    /** For a response element that corresponds to nothing in the request. */
    static final RequestShape NONE = new RequestShape(null, null);

    static RequestShape elementOf(FieldPlan array) {
        return new RequestShape(array.struct(), array.struct() == null ? array : null);
    }

    /** Returns the array with the given name, or else the first array. */
    Optional<FieldPlan> arrayLike(String name) {
        return field(name)
                .filter(FieldPlan::isArray)
                .or(() -> fields().stream().filter(FieldPlan::isArray).findFirst());
    }

    /**
     * Returns the field whose value a response field repeats. A response repeats the first field, strings and ids. Other
     * fields of the same name, such as offsets, have a meaning of their own there.
     */
    Optional<FieldPlan> sourceOf(FieldSchema target, boolean isFirst) {
        if (LogicalType.of(target).kind().isJson()) {
            // The request's bytes need not be JSON, and the runtime has no parser to check them.
            return Optional.empty();
        }
        if (scalars != null) {
            return Optional.of(scalars)
                    .filter(array -> isFirst && array.valueType().equals(target.type()));
        }
        boolean isRepeated = isFirst || target.type() == ScalarType.STRING || target.type() == ScalarType.UUID;
        return field(target.name())
                .or(() -> isFirst ? fields().stream().findFirst() : Optional.empty())
                .filter(field -> isRepeated && field.schema().type().equals(target.type()));
    }

    Optional<FieldPlan> field(String name) {
        return Optional.ofNullable(struct == null ? null : struct.field(name));
    }

    private List<FieldPlan> fields() {
        return struct == null ? List.of() : struct.fields();
    }
}
