package dev.wirecord.entity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.SplitPlan.Slot;
import dev.wirecord.entity.SplitStruct.SplitArray;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.Splices;
import dev.wirecord.rejection.ErrorWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Removes the denied entities from a request. Each takes the innermost array element with it for which the response has an
 * element with an error code.
 */
final class RequestSplitter {

    private final FrameCursor frame;
    private final Denials denials;
    private final ErrorWriter writer;
    private final Splices splices = new Splices();
    private final ByteWriter errors = new ByteWriter();
    private final ByteWriter key = new ByteWriter(0);

    RequestSplitter(FrameCursor frame, Denials denials, boolean limitsSize) {
        this.frame = frame;
        this.denials = denials;
        this.writer = limitsSize ? ErrorWriter.limited(frame) : ErrorWriter.unlimited(frame);
    }

    /** Returns the changes that turn the request into the remaining request. */
    Splices splices() {
        return splices;
    }

    /** Returns the encoded response elements for the removed elements. */
    byte[] errors() {
        return errors.toByteArray();
    }

    /** Returns the error of a whole struct, if it has a denied entity that no smaller element can take the blame for. */
    @Nullable KafkaError errorOf(SplitPlan plan, int start, int end) {
        int from = start;
        for (int i = 0; i < plan.slots().size(); i++) {
            Slot slot = plan.slots().get(i);
            FrameCursor in = plan.request().find(frame, start, slot.array());
            if (in != null) {
                KafkaError before = denials.first(from, in.position());
                if (before != null) {
                    return before;
                }
                slot.array().skip(in);
                from = in.position();
            }
        }
        return denials.first(from, end);
    }

    /** Splits a struct that has no {@linkplain #errorOf error} of its own. */
    SplitStruct split(SplitPlan plan, int start) {
        List<SplitArray> arrays = new ArrayList<>(plan.slots().size());
        for (Slot slot : plan.slots()) {
            FrameCursor in = plan.request().find(frame, start, slot.array());
            SplitArray array = in == null ? null : split(slot, in);
            if (array != null) {
                arrays.add(array);
            }
        }
        return new SplitStruct(plan, arrays);
    }

    private @Nullable SplitArray split(Slot slot, FrameCursor in) {
        int countStart = in.position();
        int count = slot.array().readCount(in);
        int countEnd = in.position();
        if (count <= 0) {
            return null;
        }
        SplitArray array = new SplitArray(slot, count);
        for (int i = 0; i < count; i++) {
            int start = in.position();
            slot.array().skipValue(in);
            splitElement(array, i, start, in.position());
        }
        if (array.errorCount() > 0) {
            splices.replaceLength(countStart, countEnd, slot.array(), count - array.errorCount());
        }
        if (slot.array().index() < 0) {
            splices.resizeTaggedField(countStart, in.position());
        }
        return array;
    }

    private void splitElement(SplitArray array, int index, int start, int end) {
        Slot slot = array.slot;
        KafkaError denial = denials.first(start, end);
        if (denial == null) {
            return;
        }
        KafkaError error = slot.inner() == null ? denial : errorOf(slot.inner(), start, end);
        if (error == null) {
            array.nested.put(keyOf(slot, start), split(Objects.requireNonNull(slot.inner()), start));
            return;
        }
        int offset = errors.position();
        writer.write(slot.error(), start, error.code(), errors);
        array.addError(index, offset, errors.position());
        splices.remove(start, end);
    }

    private String keyOf(Slot slot, int start) {
        key.clear();
        if (slot.key() != null) {
            slot.error().writeField(slot.key(), writer, start, key);
        }
        return new String(key.toByteArray(), ISO_8859_1);
    }
}
