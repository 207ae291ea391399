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

    /**
     * A field that has either a role, or a struct with selected fields.
     *
     * @param before the fields between the previous step and this one
     * @param after the positional fields after this one
     */
    record Step<R>(
            FieldPlan field, @Nullable R role, @Nullable Selection<R> nested, FieldRun before, FieldRun after) {}

    final StructPlan struct;
    final Step<R>[] positional;
    final List<Step<R>> tagged = new ArrayList<>();

    /** The positional fields after the last step. */
    final FieldRun rest;

    @SuppressWarnings("unchecked") // the array holds only this list's elements
    Selection(MessagePlan message, StructPlan struct, Selector<R> selector) {
        int count = struct.positional.size();
        int next = 0;
        List<Step<R>> steps = new ArrayList<>();
        for (FieldPlan field : struct.fields()) {
            R role = field.struct == null ? selector.select(message, struct, field) : null;
            Selection<R> nested = field.struct == null ? null : new Selection<>(message, field.struct, selector);
            if (role == null && (nested == null || nested.isEmpty())) {
                continue;
            }
            if (field.index == FieldPlan.TAGGED) {
                FieldRun none = new FieldRun(struct, 0, 0, false);
                tagged.add(new Step<>(field, role, nested, none, none));
            } else {
                FieldRun before = new FieldRun(struct, next, field.index, false);
                next = field.index + 1;
                steps.add(new Step<>(field, role, nested, before, new FieldRun(struct, next, count, false)));
            }
        }
        this.struct = struct;
        this.positional = (Step<R>[]) steps.toArray(new Step<?>[0]);
        this.rest = new FieldRun(struct, next, count, false);
    }

    private boolean isEmpty() {
        return positional.length == 0 && tagged.isEmpty();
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
