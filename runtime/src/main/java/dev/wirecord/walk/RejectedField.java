package dev.wirecord.walk;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the path and offset of a well-formed value that could not be converted to its Java type. */
public final class RejectedField implements WalkVisitor {

    /**
     * What generated code knows about the value.
     *
     * @param struct the name of the struct that has the field; empty for the value at which reading stopped
     * @param field the field, as it is written in a path; empty for the struct or the value itself
     * @param element the path within the field; empty for the whole field
     * @param isInDefault whether the struct was created as the default of an absent field
     * @param end the offset at which reading stopped: the end of the struct, unless it is a default
     * @param reason why the value was rejected
     * @param cause the exception that rejected it
     */
    public record Rejection(
            String struct,
            String field,
            String element,
            boolean isInDefault,
            int end,
            String reason,
            Throwable cause) {}

    /**
     * A struct that the walk has entered, with the offsets of the fields that it has seen there.
     *
     * @param singleValue its place if it only encodes one Java value, and otherwise null
     */
    private record OpenStruct(
            StructSchema schema, @Nullable Place singleValue, int depth, Map<String, Integer> offsets) {}

    private final Rejection rejection;
    private final PathFinder position = new PathFinder();
    private final Deque<OpenStruct> open = new ArrayDeque<>();
    private int depth;
    private @Nullable String path;
    private @Nullable Integer fieldOffset;

    private RejectedField(MessageSchema message, Rejection rejection) {
        this.rejection = rejection;
        open.push(new OpenStruct(message.body(), null, 0, new HashMap<>()));
    }

    /** Returns the rejection as a fault. If the message is also malformed, that fault is returned: it is the likely cause. */
    public static Fault find(MessageSchema message, int version, ByteReader in, Rejection rejection) {
        RejectedField finder = new RejectedField(message, rejection);
        int limit = in.offset() + in.remaining();
        try {
            new SchemaWalk(message, version, in, finder).run();
        } catch (MalformedMessageException e) {
            return new Fault(finder.position.path(), e);
        }
        finder.close(in.offset());
        boolean isAbsent = finder.fieldOffset == null;
        int offset = Objects.requireNonNullElse(finder.fieldOffset, rejection.end());
        String reason = (isAbsent ? "the field is absent, and its default is invalid: " : "") + rejection.reason();
        MalformedMessageException error = new MalformedMessageException(reason, offset, limit - offset);
        error.initCause(rejection.cause());
        return new Fault(Objects.requireNonNullElse(finder.path, rejection.field()) + rejection.element(), error);
    }

    @Override
    public void begin(PartKind kind, String name, String type, FieldSchema field, int offset) {
        position.begin(kind, name, type, field, offset);
        depth++;
        if (kind.isFieldItself()) {
            open.element().offsets().put(Place.component(name), offset);
        }
        if ((kind == PartKind.STRUCT || kind == PartKind.ELEMENT) && field.struct() != null) {
            Place singleValue = Place.isSingleValue(field) ? position.place() : null;
            open.push(new OpenStruct(field.struct(), singleValue, depth, new HashMap<>()));
        }
    }

    @Override
    public void end(int offset) {
        if (path == null && rejection.struct().isEmpty() && offset >= rejection.end()) {
            foundHere();
        }
        if (open.element().depth() == depth) {
            close(offset);
        }
        depth--;
        position.end(offset);
    }

    private void close(int offset) {
        OpenStruct struct = open.pop();
        if (path != null || offset < rejection.end()) {
            return;
        }
        String prefix = open.isEmpty() ? "" : position.path() + ".";
        if (rejection.isInDefault()) {
            path = findDefault(struct.schema(), struct.offsets().keySet(), prefix)
                    .orElse(null);
        } else if (struct.schema().name().equals(rejection.struct())) {
            if (rejection.field().isEmpty()) {
                foundHere();
            } else {
                path = prefix + rejection.field();
                fieldOffset = struct.offsets().get(rejection.field());
            }
        }
    }

    /** Takes the current part as the rejected value. Its field is the one that began last, outside of the value. */
    private void foundHere() {
        path = position.path();
        for (OpenStruct owner : open) {
            if (owner.singleValue() == null) {
                fieldOffset = Collections.max(owner.offsets().values());
                return;
            }
            path = owner.singleValue().path();
        }
    }

    /** Returns the path of the rejected field within the defaults of the fields that are not {@code present}. */
    private Optional<String> findDefault(StructSchema owner, Set<String> present, String prefix) {
        for (FieldSchema field : owner.fields()) {
            String name = Place.component(field.name());
            if (field.type() instanceof StructSchema struct && !field.isNullByDefault() && !present.contains(name)) {
                Optional<String> found = struct.name().equals(rejection.struct())
                        ? Optional.of(prefix + name + "." + rejection.field())
                        : findDefault(struct, Set.of(), prefix + name + ".");
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public void value(Object value, LengthPrefix prefix, long raw) {}

    @Override
    public void count(int count, LengthPrefix prefix, long raw) {}

    @Override
    public void present(LengthPrefix marker, long raw) {}

    @Override
    public void tooManyElements(MalformedMessageException error) {
        throw error;
    }
}
