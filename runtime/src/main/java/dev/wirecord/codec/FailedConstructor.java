package dev.wirecord.codec;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.walk.LengthPrefix;
import dev.wirecord.walk.PartKind;
import dev.wirecord.walk.PathStep;
import dev.wirecord.walk.Place;
import dev.wirecord.walk.SchemaWalk;
import dev.wirecord.walk.WalkVisitor;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nested record whose constructor has thrown. A codec calls a constructor after the last byte of its struct, so
 * the record is one of those that end where reading stopped. This needs nothing from generated code.
 */
final class FailedConstructor implements WalkVisitor {

    private final int end;

    /** The path of the first struct of each name that ends there, the innermost first. */
    private final Map<String, String> paths = new LinkedHashMap<>();

    // The message itself, which adds nothing to a path.
    @SuppressWarnings("NullAway") // The outermost place has no parent.
    private Place place = new Place(null, PathStep.NONE, "", null);

    private FailedConstructor(int end) {
        this.end = end;
    }

    /**
     * Returns a text such as {@code ", record Line at lines[1]"}; empty if it is the message's own constructor.
     *
     * @param again a reader at the start of the message
     * @param end the offset at which the codec stopped
     */
    static String describe(RuntimeException error, MessageCodec<?> codec, int version, ByteReader again, int end) {
        FailedConstructor finder = new FailedConstructor(end);
        try {
            new SchemaWalk(codec.schema(), version, again, finder).run();
        } catch (RuntimeException | LinkageError e) {
            // The codec did not get as far as this fault, so it must not hide the constructor's exception.
        }
        String method = readMethod(error, codec);
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, String> found : finder.paths.entrySet()) {
            // A struct can end with another one. The stack trace tells them apart, if the exception has one.
            if (method == null || reads(method, found.getKey())) {
                text.append(text.length() == 0 ? ", record " : " or ")
                        .append(found.getKey())
                        .append(" at ")
                        .append(found.getValue());
            }
        }
        boolean mayBeMessage = method == null && again.offset() == end && text.length() > 0;
        return text + (mayBeMessage ? " or " + codec.name() : "");
    }

    /** Returns the innermost read method of the codec in the stack trace, or null. */
    private static @Nullable String readMethod(RuntimeException error, MessageCodec<?> codec) {
        for (StackTraceElement frame : error.getStackTrace()) {
            if (frame.getClassName().equals(codec.getClass().getName())
                    && frame.getMethodName().startsWith("read")) {
                return frame.getMethodName();
            }
        }
        return null;
    }

    private static boolean reads(String method, String struct) {
        return method.startsWith("read" + struct + "Version") || method.startsWith("read" + struct + "Array");
    }

    @Override
    public void begin(PartKind kind, String name, String type, FieldSchema field, int offset) {
        place = new Place(place, kind.step(), name, kind == PartKind.STRUCT || kind == PartKind.ELEMENT ? field : null);
    }

    @Override
    public void end(int offset) {
        Place ended = place;
        FieldSchema field = ended.field();
        StructSchema struct = field == null ? null : field.struct();
        if (offset == end && field != null && struct != null && isRecord(field)) {
            paths.computeIfAbsent(struct.name(), name -> ended.path());
        }
        place = ended.parent();
    }

    private static boolean isRecord(FieldSchema field) {
        return !Place.isSingleValue(field) && !LogicalType.is(field, Kind.UNION) && !LogicalType.is(field, Kind.MAP);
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
