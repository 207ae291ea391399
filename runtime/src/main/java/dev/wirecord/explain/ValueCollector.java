package dev.wirecord.explain;

import static java.util.Objects.requireNonNull;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.walk.LengthPrefix;
import dev.wirecord.walk.PartKind;
import dev.wirecord.walk.WalkVisitor;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Gathers the values that a walk comes across, and nothing else of what a tree would have. */
final class ValueCollector implements WalkVisitor {

    /** A part that has begun; its value is a {@link Fields} or {@link Elements} while that grows. */
    private static final class Part {

        private final PartKind kind;
        private final FieldSchema field;
        private @Nullable Object value;

        Part(PartKind kind, FieldSchema field) {
            this.kind = kind;
            this.field = field;
            boolean isStruct = kind == PartKind.STRUCT || (kind == PartKind.ELEMENT && field.struct() != null);
            this.value = isStruct ? new Fields() : null;
        }
    }

    private record Fields(Map<String, Object> known, SortedMap<Integer, ByteBuffer> unknown) {

        Fields() {
            this(new LinkedHashMap<>(), new TreeMap<>());
        }
    }

    private record Elements(List<Object> values) {}

    private final Fields message = new Fields();
    private final Deque<Part> open = new ArrayDeque<>();
    private int tag;

    /** The values of the message, once it has ended. */
    FieldValues values() {
        return (FieldValues) requireNonNull(whole(message));
    }

    @Override
    public void begin(PartKind kind, String name, String type, FieldSchema field, int offset) {
        open.push(new Part(kind, field));
    }

    @Override
    public void value(Object value, LengthPrefix prefix, long raw) {
        open.element().value = value;
    }

    @Override
    public void count(int count, LengthPrefix prefix, long raw) {
        if (open.element().kind == PartKind.ARRAY) {
            open.element().value = new Elements(new ArrayList<>());
        }
    }

    @Override
    public void present(LengthPrefix marker, long raw) {}

    @Override
    public void tooManyElements(MalformedMessageException error) {
        throw error;
    }

    @Override
    public void end(int offset) {
        Part part = open.pop();
        Object value = whole(part.value);
        if (part.kind.isFieldItself()) {
            struct().known().put(part.field.name(), value);
        } else if (part.kind == PartKind.ELEMENT) {
            ((Elements) requireNonNull(open.element().value)).values().add(value);
        } else if (part.kind == PartKind.TAG) {
            tag = ((Long) requireNonNull(value)).intValue();
        } else if (part.kind == PartKind.DATA) {
            struct().unknown().put(tag, (ByteBuffer) value);
        }
    }

    /** The struct that the walk is in. */
    private Fields struct() {
        for (Part part : open) {
            if (part.value instanceof Fields fields) {
                return fields;
            }
        }
        return message;
    }

    private static @Nullable Object whole(@Nullable Object value) {
        if (value instanceof Fields fields) {
            return new FieldValues(fields.known(), fields.unknown());
        }
        return value instanceof Elements elements ? Collections.unmodifiableList(elements.values()) : value;
    }
}
