package dev.wirecord.plan;

import dev.wirecord.error.MalformedMessageException;
import java.nio.ByteBuffer;

/** Counts what decoding a frame would create objects for, without allocating any: array elements and tagged fields. */
public final class ElementCounter {

    private final FrameCursor in;
    private long count;

    private ElementCounter(FrameCursor in) {
        this.in = in;
    }

    /**
     * Returns whether the body of a frame has at most {@code limit} array elements and tagged fields in all.
     *
     * @throws MalformedMessageException if it is malformed. The message quotes no bytes, because they may be secret
     */
    public static boolean hasAtMost(int limit, MessagePlan plan, ByteBuffer frame) {
        try {
            ElementCounter counter = new ElementCounter(plan.openFrame(frame));
            counter.struct(plan.body());
            return counter.count <= limit;
        } catch (MalformedMessageException e) {
            throw e.at("malformed or non-canonical data", e.offset(), e.remaining())
                    .in(plan.schema().name(), plan.version());
        }
    }

    private void struct(StructPlan struct) {
        for (int i = 0; i < struct.positional.size(); i++) {
            field(struct.positional.get(i));
        }
        for (int left = struct.hasTagSection ? add(in.readVarint()) : 0, tag = -1; left > 0; left--) {
            tag = StructPlan.readTag(in, tag);
            int outer = in.narrow(in.readVarint());
            FieldPlan field = struct.taggedField(in, tag);
            if (field != null) {
                field(field);
                StructPlan.requireEndOfTag(in, field);
            }
            in.widen(outer);
        }
    }

    private void field(FieldPlan field) {
        int values = field.isArray
                ? add(Math.max(field.readCount(in), 0))
                : field.struct == null || field.readPresence(in) ? 1 : 0;
        // Elements without bytes have nothing to count, and a few bytes can declare many of them.
        for (int i = 0, last = -1; i < values && in.position() != last; i++) {
            last = in.position();
            if (field.struct == null) {
                field.skipValue(in);
            } else {
                struct(field.struct);
            }
        }
    }

    private int add(int elements) {
        count += elements;
        return elements;
    }
}
