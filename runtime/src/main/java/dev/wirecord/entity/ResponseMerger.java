package dev.wirecord.entity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.entity.SplitStruct.SplitArray;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.plan.StructPlan;
import dev.wirecord.rejection.RequiredValues;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Adds the errors for the removed elements of a request to the response to the remaining request. Thread-safe. */
final class ResponseMerger {

    /** For element counts that take more bytes than before. */
    private static final int SPARE_BYTES = 64;

    private final MessagePlan plan;
    private final SplitStruct split;
    private final byte[] errors;

    ResponseMerger(MessagePlan plan, SplitStruct split, byte[] errors) {
        this.plan = plan;
        this.split = split;
        this.errors = errors;
    }

    /** Returns the response for a request of which nothing remains. */
    ByteBuffer errorsOnly(int correlationId) {
        FieldValues defaults = new RequiredValues(plan.version())
                .complete(plan.schema().body(), new FieldValues(Map.of(), Collections.emptySortedMap()));
        byte[] body = ValueWriter.write(plan.schema(), plan.version(), defaults);
        return merge(ByteBuffer.wrap(FrameBytes.of(plan.schema(), plan.version(), correlationId, null, body)));
    }

    ByteBuffer merge(ByteBuffer response) {
        ByteWriter out = new ByteWriter(response.remaining() + errors.length + SPARE_BYTES);
        try {
            FrameCursor in = plan.openFrame(response);
            in.copyTo(out, 0, in.position());
            mergeStruct(split, in, out);
            if (in.remaining() != 0) {
                throw in.malformed("unexpected bytes after the message");
            }
        } catch (MalformedMessageException e) {
            throw e.in(plan.schema().name(), plan.version());
        }
        out.patchInt32(0, out.position() - Integer.BYTES);
        return ByteBuffer.wrap(out.toByteArray());
    }

    private void mergeStruct(SplitStruct struct, FrameCursor in, ByteWriter out) {
        StructPlan layout = struct.plan().response();
        int start = in.position();
        int copied = start;
        for (FieldPlan field : layout.fields()) {
            SplitArray array = struct.arrayFor(field);
            if (array != null) {
                FrameCursor results = Objects.requireNonNull(layout.find(in, start, field));
                in.copyTo(out, copied, results.position());
                mergeArray(array, results, out);
                copied = results.position();
            }
        }
        layout.skip(in);
        in.copyTo(out, copied, in.position());
    }

    private void mergeArray(SplitArray array, FrameCursor in, ByteWriter out) {
        FieldPlan results = array.slot.results();
        int received = Math.max(results.readCount(in), 0);
        // To some brokers and versions an empty array means "all". Only a share session adds elements legitimately.
        if (array.isEmptied() && plan.schema().apiKey() != ApiKeys.SHARE_FETCH) {
            for (; received > 0; received--) {
                results.skipValue(in);
            }
        }
        Map<String, SplitStruct> unmerged = array.nested.isEmpty() ? array.nested : new HashMap<>(array.nested);
        int count = received + array.errorCount();
        results.writeLength(out, count);
        // Each error takes the index of its request element, because results such as those of CreateAcls have no key.
        for (int i = 0, error = 0; i < count; i++) {
            if (error < array.errorCount() && (array.index(error) == i || received == 0)) {
                out.writeRaw(errors, array.start(error), array.end(error) - array.start(error));
                error++;
            } else {
                received--;
                int start = in.position();
                SplitStruct part = unmerged.isEmpty() ? null : unmerged.remove(keyOf(array.slot, in));
                if (part == null) {
                    results.skipValue(in);
                    in.copyTo(out, start, in.position());
                } else {
                    mergeStruct(part, in, out);
                }
            }
        }
    }

    private static String keyOf(SplitPlan.Slot slot, FrameCursor element) {
        FieldPlan key = slot.key();
        FrameCursor in = Objects.requireNonNull(slot.results().struct()).find(element, element.position(), key);
        if (key == null || in == null) {
            return "";
        }
        int start = in.position();
        key.skip(in);
        ByteWriter bytes = new ByteWriter(in.position() - start);
        in.copyTo(bytes, start, in.position());
        return new String(bytes.toByteArray(), ISO_8859_1);
    }
}
