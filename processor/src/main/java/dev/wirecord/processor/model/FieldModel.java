package dev.wirecord.processor.model;

import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.Conversion;
import dev.wirecord.processor.conversion.Plain;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;
import org.jspecify.annotations.Nullable;

/**
 * A field, and the record component that carries it.
 *
 * @param schema the field
 * @param component the component's name
 * @param javaType the component's type
 * @param conversion how that type maps to the wire type
 * @param carrier the kind of the wire type
 * @param element for a list the kind of its elements' type, and otherwise the same as {@code carrier}
 * @param struct the struct that is the field's type or element type, or null
 * @param isRetired whether only the schema still has the field
 * @param isNullAsDefault whether a null component is written as the default, because the field has ended
 * @param isSelf whether the value is the struct's own Java object, as for the only field of a sealed event
 * @param required if the field is nullable on the wire but never null in Java, the field as it is declared; a missing
 *     value reads as its default. Otherwise null
 */
public record FieldModel(
        FieldSchema schema,
        String component,
        TypeName javaType,
        Conversion conversion,
        Carrier carrier,
        Carrier element,
        StructModel struct,
        boolean isRetired,
        boolean isNullAsDefault,
        boolean isSelf,
        @Nullable FieldModel required) {

    /** Returns the field with the Java type and the default that it is declared with. */
    public FieldModel declared() {
        return required == null ? this : required;
    }

    /** The type of the value, or of the elements of an array. Null for structs. */
    public ScalarType scalar() {
        Object type = schema.type() instanceof ArrayType array ? array.element() : schema.type();
        return type instanceof ScalarType scalar ? scalar : null;
    }

    /** Returns the type that is read and written. It has no annotation: tools infer the nullness of local variables. */
    public TypeName wireType() {
        return conversion.wireType();
    }

    /** Returns whether the component's type differs from the wire type. */
    public boolean isConverted() {
        return !(conversion instanceof Plain);
    }

    /** Returns the versions in which the component may be null. An optional is empty instead. */
    public Versions javaNullable() {
        if (conversion.isNullWhenEmpty()) {
            return Versions.ALL;
        }
        return conversion.emptyText().isPresent() ? Versions.NONE : schema.nullable();
    }

    /** Returns whether the component is null by default. */
    public boolean isJavaNullByDefault() {
        return conversion.isNullWhenEmpty()
                || (schema.isNullByDefault() && conversion.emptyText().isEmpty());
    }

    /** Returns whether the field is a set of structs, whose elements are sorted by their bytes. */
    public boolean isStructSet() {
        return struct != null && conversion.logicalType().isSet();
    }

    /** Whether the field is an array. */
    public boolean isArray() {
        return schema.type() instanceof ArrayType;
    }

    /** Whether the component's type is a primitive, which has no null. */
    public boolean isPrimitive() {
        return javaType.isPrimitive();
    }
}
