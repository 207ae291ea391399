package dev.wirecord.logical;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.DefaultValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.List;

/** The Kafka types that carry each logical type. Schema files can be edited, so tools must not trust a marker alone. */
public final class Layouts {

    private Layouts() {}

    /** Returns the type of a field, or of its elements. */
    public static FieldType valueType(FieldSchema field) {
        return field.type() instanceof ArrayType array ? array.element() : field.type();
    }

    /** Returns whether a struct has the layout of a map entry. */
    public static boolean isMapEntry(StructSchema struct) {
        List<FieldSchema> fields = struct.fields();
        return fields.size() == 2
                && fields.get(0).mapKey()
                && fields.get(0).name().equals("Key")
                && fields.get(1).name().equals("Value");
    }

    static boolean fits(FieldSchema field, LogicalType type) {
        boolean isArray = field.type() instanceof ArrayType;
        if ((type.isSet() && !isArray) || (!type.absent().isEmpty() && !isValue(field.type(), type.absent()))) {
            return false;
        }
        FieldType value = valueType(field);
        return switch (type.kind().category()) {
            case PLAIN ->
                type.kind() == LogicalType.Kind.PLAIN || type.kind().layout().matches(value);
            case ENUM ->
                type.codes().isEmpty()
                        ? value == ScalarType.STRING && !type.names().isEmpty()
                        : holds(value, type.codes().firstKey())
                                && holds(value, type.codes().lastKey());
            case ERROR_CODE, FLOAT32, TIME, TEXT, DECIMAL ->
                type.kind().layout().matches(value);
            case OPTIONAL ->
                !isArray
                        && value instanceof StructSchema struct
                        && struct.fields().size() == 1;
            case MAP -> isArray && value instanceof StructSchema struct && isMapEntry(struct);
            case UNION ->
                value instanceof StructSchema struct
                        && struct.tagCount() == struct.fields().size();
            case UNION_CASE -> field.hasTag() && field.type() instanceof StructSchema;
        };
    }

    private static boolean isValue(FieldType type, String text) {
        if (!(type instanceof ScalarType scalar) || !scalar.isFixedSize()) {
            return false;
        }
        try {
            DefaultValues.check(scalar, text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean holds(FieldType type, int code) {
        return type == ScalarType.INT32
                || (type == ScalarType.INT16 && code == (short) code)
                || (type == ScalarType.UINT16 && code == (char) code)
                || (type == ScalarType.INT8 && code == (byte) code);
    }
}
