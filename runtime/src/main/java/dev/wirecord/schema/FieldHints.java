package dev.wirecord.schema;

import dev.wirecord.logical.Layouts;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.ValidValues;
import java.util.Collections;
import java.util.SortedMap;

/**
 * Recognizes the Java type of a field by its schema. Kafka's schemas have no attribute for enums, error codes or sealed
 * interfaces, so the processor ends {@code about} with a marker for the type. Thread-safe.
 */
public final class FieldHints {

    private FieldHints() {}

    /** Returns the names of a field's enum constants by code; empty unless it is an enum with codes, or an array of one. */
    public static SortedMap<Integer, String> enumNames(FieldSchema field) {
        LogicalType type = LogicalType.of(field);
        return type.kind() == Kind.ENUM ? type.codes() : Collections.emptySortedMap();
    }

    /** Checks whether the field is an enum with codes, or an array of one. */
    public static boolean isEnum(FieldSchema field) {
        return !enumNames(field).isEmpty();
    }

    /** Checks whether the field is a {@code KafkaError} or an array of them. */
    public static boolean isKafkaError(FieldSchema field) {
        return LogicalType.is(field, Kind.ERROR_CODE);
    }

    /** Checks whether the field holds Kafka error codes, by its Java type or by Kafka's naming convention. */
    public static boolean isErrorCode(FieldSchema field) {
        return isKafkaError(field)
                || (field.type() == ScalarType.INT16 && field.name().endsWith("ErrorCode") && !isEnum(field));
    }

    /** Checks whether the field is one case of a sealed interface. */
    public static boolean isCase(FieldSchema field) {
        return LogicalType.is(field, Kind.UNION_CASE);
    }

    /** Checks whether the struct has the layout of a map's entry, whose keys must be unique. */
    public static boolean isMapEntry(StructSchema struct) {
        return Layouts.isMapEntry(struct);
    }

    /**
     * Checks whether a codec rejects a struct of defaults unless this field is set. That holds for an enum with neither
     * code 0 nor a default, case 0 of a sealed interface, and a struct that contains either and does not default to null.
     */
    public static boolean needsValue(FieldSchema field, int version) {
        return ValidValues.isRequired(field, version);
    }
}
