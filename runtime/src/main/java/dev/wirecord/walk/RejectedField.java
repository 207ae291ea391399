package dev.wirecord.walk;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import java.util.ArrayDeque;
import java.util.Deque;

/** Finds the path and offset of a well-formed value that could not be converted to its Java type. */
public final class RejectedField implements WalkVisitor {

    /**
     * What generated code knows about the value.
     *
     * @param struct the name of the struct that has the field
     * @param field the field, as it is written in a path
     * @param element the path within the field; empty for the whole field
     * @param end the offset at which the struct ends
     * @param reason why the value was rejected
     * @param cause the exception that rejected it
     */
    public record Rejection(String struct, String field, String element, int end, String reason, Throwable cause) {}

    private static final int ABSENT = -1;

    /** A struct that the walk has entered. */
    private static final class OpenStruct {
        private final String name;
        private final int depth;
        private int fieldOffset = ABSENT;

        OpenStruct(String name, int depth) {
            this.name = name;
            this.depth = depth;
        }
    }

    private final Rejection rejection;
    private final PathFinder position = new PathFinder();
    private final Deque<OpenStruct> open = new ArrayDeque<>();
    private int depth;
    private OpenStruct owner;
    private String ownerPath = "";

    private RejectedField(MessageSchema message, Rejection rejection) {
        this.rejection = rejection;
        this.owner = new OpenStruct(message.name(), 0);
        open.push(owner);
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
        boolean isAbsent = finder.owner.fieldOffset == ABSENT;
        int offset = isAbsent ? rejection.end() : finder.owner.fieldOffset;
        String reason = (isAbsent ? "the field is absent, and its default is invalid: " : "") + rejection.reason();
        MalformedMessageException error = new MalformedMessageException(reason, offset, limit - offset);
        error.initCause(rejection.cause());
        return new Fault(finder.ownerPath + rejection.field() + rejection.element(), error);
    }

    @Override
    public void begin(PartKind kind, String name, String type, FieldSchema field, int offset) {
        position.begin(kind, name, type, field, offset);
        depth++;
        if (kind.isFieldItself() && Place.component(name).equals(rejection.field())) {
            open.element().fieldOffset = offset;
        }
        if ((kind == PartKind.STRUCT || kind == PartKind.ELEMENT) && field.struct() != null) {
            open.push(new OpenStruct(field.struct().name(), depth));
        }
    }

    @Override
    public void end(int offset) {
        if (open.element().depth == depth) {
            OpenStruct struct = open.pop();
            if (ownerPath.isEmpty() && offset == rejection.end() && struct.name.equals(rejection.struct())) {
                owner = struct;
                ownerPath = position.path() + ".";
            }
        }
        depth--;
        position.end(offset);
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
