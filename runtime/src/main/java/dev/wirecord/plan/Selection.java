package dev.wirecord.plan;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a struct that a {@link Selector} picked, and those that lead to such fields.
 *
 * @param <R> the role of a selected field
 */
public final class Selection<R> {

    /** A field that has either a role, or a struct with selected fields. */
    record Step<R>(
            FieldPlan field, @Nullable R role, @Nullable Selection<R> nested) {}

    final StructPlan struct;
    final List<Step<R>> positional = new ArrayList<>();
    final List<Step<R>> tagged = new ArrayList<>();

    Selection(MessagePlan message, StructPlan struct, Selector<R> selector) {
        this.struct = struct;
        for (FieldPlan field : struct.fields()) {
            R role = field.struct == null ? selector.select(message, struct, field) : null;
            Selection<R> nested = field.struct == null ? null : new Selection<>(message, field.struct, selector);
            if (role != null || (nested != null && !nested.isEmpty())) {
                (field.index == FieldPlan.TAGGED ? tagged : positional).add(new Step<>(field, role, nested));
            }
        }
    }

    private boolean isEmpty() {
        return positional.isEmpty() && tagged.isEmpty();
    }

    @Nullable Step<R> taggedStep(int tag) {
        for (int i = 0; i < tagged.size(); i++) {
            if (tagged.get(i).field.schema.tag() == tag) {
                return tagged.get(i);
            }
        }
        return null;
    }
}
