package dev.wirecord.rejection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.StructPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes an array of an error response, with an element for each element of one or more arrays of the request. */
final class ElementsPart implements ErrorTemplate.Part {

    /**
     * An array of the request.
     *
     * @param path the array, after the arrays that it is nested in
     */
    record Source(List<FieldPlan> path, ErrorTemplate element) {}

    /** Roughly the heap size of a short string in a hash set. */
    private static final int SET_ENTRY_BYTES = 80;

    private final FieldPlan array;
    private final StructPlan request;
    private final List<Source> sources;
    private final @Nullable FieldPlan mapKey;
    private final boolean isDistinct;

    ElementsPart(FieldPlan array, StructPlan request, List<Source> sources) {
        this.array = array;
        this.request = request;
        this.sources = sources;
        this.mapKey = LogicalType.is(array.schema(), Kind.MAP)
                ? Objects.requireNonNull(array.struct()).field("Key")
                : null;
        // What two arrays of the request name gets one element.
        this.isDistinct = mapKey != null
                || sources.size() > 1
                || LogicalType.of(array.schema()).isSet();
    }

    @Override
    public void write(ErrorWriter writer, int position, ByteWriter out) {
        Source source = sources.get(0);
        if (isDistinct || source.path().size() > 1) {
            Collected collected = new Collected(writer);
            sources.forEach(each -> collected.addAll(each, 0, request, position));
            array.writeLength(out, collected.count);
            out.writeRaw(collected.elements.toByteBuffer());
            return;
        }
        FieldPlan field = source.path().get(0);
        FrameCursor in = request.find(writer.request, position, field);
        int count = in == null ? 0 : Math.max(field.readCount(in), 0);
        array.writeLength(out, count);
        for (int i = 0; in != null && i < count; i++) {
            source.element().write(writer, in.position(), out);
            field.skipValue(in);
        }
    }

    /** Buffers the elements, because their count comes first but is known last. */
    private final class Collected {

        final ByteWriter elements = new ByteWriter(0);
        int count;

        private final ErrorWriter writer;
        private final ByteWriter key = new ByteWriter(0);

        // Strings, because a hash set can sort them if a client makes their hash codes collide.
        private final Set<String> keys = new HashSet<>();

        Collected(ErrorWriter writer) {
            this.writer = writer;
        }

        void addAll(Source source, int depth, StructPlan struct, int position) {
            FieldPlan field = source.path().get(depth);
            FrameCursor in = struct.find(writer.request, position, field);
            for (int left = in == null ? 0 : field.readCount(in); in != null && left > 0; left--) {
                if (depth + 1 < source.path().size()) {
                    addAll(source, depth + 1, Objects.requireNonNull(field.struct()), in.position());
                } else if (!isDistinct || isNew(source.element(), in.position())) {
                    source.element().write(writer, in.position(), elements);
                    count++;
                }
                field.skipValue(in);
            }
        }

        private boolean isNew(ErrorTemplate element, int position) {
            writer.spend(SET_ENTRY_BYTES);
            key.clear();
            if (mapKey == null) {
                element.write(writer, position, key);
            } else {
                element.writeField(mapKey, writer, position, key);
            }
            return keys.add(new String(key.toByteArray(), ISO_8859_1));
        }
    }
}
