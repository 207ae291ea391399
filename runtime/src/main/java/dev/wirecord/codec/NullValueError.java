package dev.wirecord.codec;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.walk.Place;
import org.jspecify.annotations.Nullable;

/** Adds the fix to the error for a null. It is derived from the schema, so generated code needs no text for it. */
final class NullValueError {

    private NullValueError() {}

    /** Adds the message, version and path to an error, and the fix if it is about a null whose path is known. */
    static RuntimeException withAdvice(
            InvalidValueException error, MessageCodec<?> codec, int version, @Nullable String path) {
        InvalidValueException located = error.in(codec.name(), version, path);
        // The error of a nested message is complete, and has the advice for that message's schema.
        @SuppressWarnings("ReferenceEquality")
        boolean isOfNestedMessage = located == error;
        if (path == null || !error.isNullValue() || isOfNestedMessage) {
            return located;
        }
        KafkaCodecException advised =
                (KafkaCodecException) InvalidValueException.nullValue(path, advice(codec.schema(), path));
        advised.setStackTrace(error.getStackTrace());
        return advised.in(codec.name(), version, path);
    }

    private static String advice(MessageSchema message, String path) {
        if (path.endsWith("]")) {
            return "elements must not be null, so remove or replace it";
        }
        FieldSchema field = find(message.body(), path);
        if (field == null) {
            // The schema has no field for a TaggedFields component.
            return path.endsWith(Place.TAGGED_FIELDS) ? "use TaggedFields.EMPTY" : "set a value";
        }
        LogicalType type = LogicalType.of(field);
        // Only an optional rejects null although its field can encode one.
        if (!field.nullable().isNone() || !type.absent().isEmpty()) {
            return "use an empty optional";
        }
        return (field.type() instanceof ArrayType ? "set a value, which may be empty, or " : "set a value, or ")
                + (Events.isEvent(message) ? "remove nullable = \"none\"" : "declare @KafkaField(nullable = \"0+\")")
                + (losesDefault(field, type.kind()) ? " and remove its defaultValue" : "")
                + ". That changes the wire format, so if the field is released, add a new nullable field instead";
    }

    /** Returns whether the field has a default, and would become an optional, which is always null by default. */
    private static boolean losesDefault(FieldSchema field, Kind kind) {
        return field.defaultText() != null
                && field.type() instanceof ScalarType scalar
                && (scalar.isFixedSize() || kind == Kind.ENUM);
    }

    private static @Nullable FieldSchema find(StructSchema struct, String path) {
        for (FieldSchema field : struct.fields()) {
            String name = Place.component(field.name());
            if (path.equals(name)) {
                return field;
            }
            if (field.struct() != null && (path.startsWith(name + ".") || path.startsWith(name + "["))) {
                return find(field.struct(), path.substring(path.indexOf('.') + 1));
            }
        }
        return null;
    }
}
