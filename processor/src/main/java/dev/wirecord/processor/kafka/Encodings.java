package dev.wirecord.processor.kafka;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which declarations have equal bytes.
 *
 * @param flexible the flexible versions of Kafka's message
 */
record Encodings(Versions flexible) {

    /** Returns the untagged fields of a version. A struct without a tag section or null marker is replaced by its fields. */
    List<WireField> layout(List<WireField> fields, int version) {
        return fields.stream()
                .filter(field -> field.isPositional(version))
                .flatMap(field ->
                        isInline(field, version) ? layout(field.members(), version).stream() : Stream.of(field))
                .toList();
    }

    /** Returns whether a field is a struct that has only the bytes of its members. */
    boolean isInline(WireField field, int version) {
        return field.isStruct()
                && field.isPositional(version)
                && !hasTagSection(field, version)
                && !field.schema().isNullable(version);
    }

    /** Returns whether the field's struct, or each struct in its array, ends with a tag section. */
    private boolean hasTagSection(WireField field, int version) {
        StructSchema struct = field.schema().struct();
        return struct != null && struct.flexible(flexible).contains(version);
    }

    /** Returns whether the user's type encodes all values of Kafka's type as Kafka does, apart from the members of structs. */
    boolean hasSameType(WireField own, WireField kafka, int version) {
        if (own.schema().struct() == null && kafka.schema().struct() == null) {
            return holdsValues(own.schema().type(), kafka.schema().type(), version);
        }
        if (hasTagSection(own, version) != hasTagSection(kafka, version)) {
            return false;
        }
        if (own.isStruct() && kafka.isStruct()) {
            // A nullable struct starts with a marker.
            return own.schema().nullable().contains(version)
                    == kafka.schema().nullable().contains(version);
        }
        return own.schema().type() instanceof ArrayType && kafka.schema().type() instanceof ArrayType;
    }

    private boolean holdsValues(FieldType own, FieldType kafka, int version) {
        if (own instanceof ArrayType array && kafka instanceof ArrayType other) {
            return holdsValues(array.element(), other.element(), version);
        }
        return encoding(own).equals(encoding(kafka))
                || (own == ScalarType.INT8 && kafka == ScalarType.BOOL)
                || (own == ScalarType.BYTES && kafka == ScalarType.STRING && flexible.contains(version));
    }

    private static String encoding(FieldType type) {
        return switch (type.kafkaName()) {
            case "uint16" -> "int16";
            case "uint32" -> "int32";
            case "records", "[]int8" -> "bytes";
            default -> type.kafkaName();
        };
    }
}
