package dev.wirecord.plan;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.plan.Selection.Step;
import dev.wirecord.schema.MessageType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a frame that visits the selected fields in wire order and skips the others. Subclasses record
 * replacements in {@link #splices}; the walk corrects the element counts and tag sizes around them.
 *
 * @param <R> the role of a selected field
 */
public abstract class FieldWalk<R> {

    protected final FrameCursor in;
    protected final Splices splices = new Splices();

    protected FieldWalk(FrameCursor in) {
        this.in = in;
    }

    /**
     * Visits one value of a selected field, and must read exactly that value from {@link #in}.
     *
     * @param structStart the position of the enclosing struct, for {@link StructPlan#find}
     * @return false to drop the nearest enclosing array element, whose remaining fields are then not visited
     */
    protected abstract boolean visit(R role, FieldPlan field, int structStart);

    /**
     * Walks a body to its last byte and rejects trailing bytes, unless they follow a request. Brokers ignore those, and
     * librdkafka sends three after a Metadata request for all topics.
     *
     * @return false if a value was dropped that is in no array
     */
    protected final boolean walkAll(MessagePlan plan, Selector<R> selector) {
        boolean isKept = walkStruct(plan.select(selector));
        if (in.remaining() != 0 && plan.schema().type() != MessageType.REQUEST) {
            throw new MalformedMessageException(
                    MalformedMessageException.Kind.TRAILING_BYTES,
                    "unexpected bytes after the message",
                    in.position(),
                    in.remaining());
        }
        return isKept;
    }

    /** Walks a body only as far as selected fields can occur. Values outside arrays must not be dropped. */
    protected final void walkSelected(Selection<R> body) {
        if (!body.tagged.isEmpty()) {
            walkStruct(body);
            return;
        }
        int start = in.position();
        for (Step<R> step : body.positional) {
            step.before().skip(in);
            walkField(step, start);
        }
    }

    private boolean walkStruct(Selection<R> selection) {
        StructPlan struct = selection.struct;
        int start = in.position();
        FieldRun rest = selection.rest;
        boolean isKept = true;
        for (Step<R> step : selection.positional) {
            step.before().skip(in);
            if (!walkField(step, start)) {
                isKept = false;
                rest = step.after();
                break;
            }
        }
        rest.skip(in);
        int tagCount = struct.hasTagSection ? in.readVarint() : 0;
        for (int i = 0, tag = -1; i < tagCount; i++) {
            tag = StructPlan.readTag(in, tag);
            isKept &= walkTaggedField(struct, tag, isKept ? selection.taggedStep(tag) : null, start);
        }
        return isKept;
    }

    private boolean walkTaggedField(StructPlan struct, int tag, @Nullable Step<R> step, int structStart) {
        int size = in.readVarint();
        int valueStart = in.position();
        FieldPlan field = struct.taggedField(in, tag);
        int outer = in.narrow(size);
        boolean isKept = true;
        if (field != null) {
            if (step == null) {
                field.skip(in);
            } else {
                isKept = walkField(step, structStart);
            }
            StructPlan.requireEndOfTag(in, field);
        }
        in.widen(outer);
        splices.resizeTaggedField(valueStart, valueStart + size);
        return isKept;
    }

    private boolean walkField(Step<R> step, int structStart) {
        FieldPlan field = step.field();
        if (field.isArray) {
            walkArray(step, structStart);
            return true;
        }
        return (field.struct != null && !field.readPresence(in)) || walkValue(step, structStart);
    }

    private void walkArray(Step<R> step, int structStart) {
        int countStart = in.position();
        int count = step.field().readCount(in);
        int countEnd = in.position();
        int limit = ReadLimits.DEFAULT.maxArrayElements();
        if (count > limit) {
            throw in.malformed(step.field().path() + " must have at most " + limit + " elements, but has " + count);
        }
        int kept = count;
        for (int i = 0; i < count; i++) {
            int elementStart = in.position();
            if (!walkValue(step, structStart)) {
                splices.remove(elementStart, in.position());
                kept--;
            }
        }
        if (kept != count) {
            splices.replaceLength(countStart, countEnd, step.field(), kept);
        }
    }

    private boolean walkValue(Step<R> step, int structStart) {
        Selection<R> nested = step.nested();
        return nested != null
                ? walkStruct(nested)
                : visit(Objects.requireNonNull(step.role()), step.field(), structStart);
    }
}
