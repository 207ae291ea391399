package dev.wirecord.frame;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.schema.FieldHints;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.walk.LengthPrefix;
import dev.wirecord.walk.PartKind;
import dev.wirecord.walk.SchemaWalk;
import dev.wirecord.walk.WalkVisitor;
import org.jspecify.annotations.Nullable;

/** Reads the first top-level error code of a body by its schema, because a record may reject the other values. */
final class TopLevelError implements WalkVisitor {

    private final int version;
    private int depth;
    private boolean isInCode;
    private @Nullable Short code;

    private TopLevelError(int version) {
        this.version = version;
    }

    /** Returns whether a version of a response has a top-level error code. */
    static boolean isIn(MessageSchema response, int version) {
        for (FieldSchema field : response.fields()) {
            if (isCode(field, version)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCode(FieldSchema field, int version) {
        return field.isPositional(version)
                && field.type() == ScalarType.INT16
                && FieldHints.isErrorCode(field)
                // An error response does not overwrite a key.
                && !(field.mapKey() && FieldHints.isKafkaError(field));
    }

    /** Reads a body to its end, and returns its code, or null if it has none or is malformed. */
    static @Nullable Short read(MessageSchema response, int version, ByteReader body) {
        TopLevelError visitor = new TopLevelError(version);
        try {
            new SchemaWalk(response, version, body, visitor).run();
            return visitor.code;
        } catch (MalformedMessageException e) {
            return null;
        }
    }

    @Override
    public void begin(PartKind kind, String name, String type, FieldSchema field, int offset) {
        isInCode = depth == 0 && kind == PartKind.FIELD && isCode(field, version);
        depth++;
    }

    @Override
    public void value(Object value, LengthPrefix prefix, long raw) {
        if (isInCode && code == null) {
            code = (Short) value;
        }
    }

    @Override
    public void count(int count, LengthPrefix prefix, long raw) {}

    @Override
    public void present(LengthPrefix marker, long raw) {}

    @Override
    public void tooManyElements(MalformedMessageException error) {
        throw error;
    }

    @Override
    public void end(int offset) {
        depth--;
    }
}
