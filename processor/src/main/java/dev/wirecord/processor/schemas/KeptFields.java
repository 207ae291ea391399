package dev.wirecord.processor.schemas;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.JavaType;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.schema.EntityType;
import org.jspecify.annotations.Nullable;

/** Copies field declarations into the record that keeps the released API. */
final class KeptFields {

    private KeptFields() {}

    /** Returns a field of the schema under a component name, with the record of its struct. */
    static FieldDeclaration named(FieldDeclaration field, String component, @Nullable StructDeclaration struct) {
        return new FieldDeclaration(
                component,
                field.anchor(),
                type(field, struct),
                struct,
                field.name(),
                field.versions(),
                field.flexible(),
                field.tagged(),
                field.tag(),
                field.nullable(),
                field.defaultValue(),
                field.ignorable(),
                field.mapKey(),
                field.wireType(),
                field.entityType(),
                field.after(),
                field.about(),
                field.logicalType(),
                field.required());
    }

    /**
     * Returns a released field that the schema no longer has, as a field in no version. The codec then rejects a value
     * other than the default, unless the field was ignorable, and so loses nothing silently.
     *
     * @param name a schema name that no other field of the struct has
     */
    static FieldDeclaration removed(FieldDeclaration field, String name, @Nullable StructDeclaration struct) {
        SourceAnchor anchor = field.anchor();
        Located<String> absent = new Located<>(null, anchor, false);
        return new FieldDeclaration(
                field.component(),
                anchor,
                type(field, struct),
                struct,
                new Located<>(name, anchor, true),
                new Located<>("none", anchor, true),
                absent,
                absent,
                new Located<>(-1, anchor, false),
                field.nullable(),
                field.defaultValue(),
                field.ignorable(),
                new Located<>(false, anchor, false),
                field.wireType(),
                new Located<>(EntityType.UNKNOWN, anchor, false),
                absent,
                "Removed from the schema, and kept for programs of earlier releases.",
                null,
                /* required= */ null);
    }

    private static JavaType type(FieldDeclaration field, @Nullable StructDeclaration struct) {
        return struct == null
                ? field.type()
                : JavaTypes.struct(struct, field.type().isArray());
    }
}
