package dev.wirecord.net.internal.guard;

import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;

/**
 * A field of a user's record.
 *
 * @param path the names from the message to the field, such as {@code topicData.name}
 * @param versions the versions in which the message contains the field
 * @param isInMap whether it is the key or value of a map, on which the user cannot put an annotation
 */
record OwnField(FieldSchema schema, String path, Versions versions, boolean isInMap) {

    /** Returns the fields of a struct, whose path is empty or ends with a dot. */
    static List<OwnField> of(StructSchema struct, String path, Versions versions, boolean isMapEntry) {
        return struct.fields().stream()
                .map(field -> new OwnField(
                        field, path + decapitalize(field.name()), versions.intersect(field.versions()), isMapEntry))
                .toList();
    }

    private static String decapitalize(String name) {
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** Returns the fields of this field's struct or array of structs. */
    List<OwnField> parts(StructSchema struct) {
        return of(struct, path + ".", versions, LogicalType.is(schema, LogicalType.Kind.MAP));
    }

    /**
     * Replaces each nested struct that adds no bytes with its fields. Outside flexible versions, a record can group
     * fields that Kafka lists one after another, as the value of a map must.
     */
    static List<OwnField> inlined(List<OwnField> fields, Versions flexible) {
        List<OwnField> flat = new ArrayList<>();
        for (OwnField field : fields) {
            if (field.schema.type() instanceof StructSchema struct
                    && !field.versions.intersects(flexible)
                    && !field.versions.intersects(field.schema.nullable())) {
                flat.addAll(inlined(field.parts(struct), flexible));
            } else {
                flat.add(field);
            }
        }
        return flat;
    }

    boolean isPositional(int version) {
        return versions.contains(version) && schema.isPositional(version);
    }
}
