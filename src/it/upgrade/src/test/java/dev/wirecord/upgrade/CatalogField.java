package dev.wirecord.upgrade;

import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * A field of a message in the catalog.
 *
 * @param struct the struct that declares the field
 * @param versions the versions of the message that contain the field; never empty
 */
record CatalogField(MessageSchema message, StructSchema struct, FieldSchema schema, Versions versions) {

    String name() {
        return schema.name();
    }

    /** Returns the field's entry in a {@link ReviewedList}: "Message Field" or "Message Struct.Field". */
    String key() {
        return key(message, struct, schema);
    }

    static String key(MessageSchema message, StructSchema struct, FieldSchema field) {
        return message.name() + " " + (struct.name().equals(message.body().name()) ? "" : struct.name() + ".")
                + field.name();
    }

    /** Returns whether the field or its elements have one of these types. */
    boolean holds(ScalarType... types) {
        FieldType value = schema.type() instanceof ArrayType array ? array.element() : schema.type();
        return value instanceof ScalarType scalar && List.of(types).contains(scalar);
    }
}
