package dev.wirecord.processor.declaration;

import dev.wirecord.annotation.WireType;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.processor.compiler.Initializer;
import dev.wirecord.processor.compiler.JavacEnvironment;
import dev.wirecord.processor.diagnostic.Located;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.Carrier;
import dev.wirecord.schema.EntityType;
import dev.wirecord.schema.Versions;
import javax.annotation.processing.ProcessingEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, as written. Ranges are texts that nobody has read yet.
 *
 * @param component the component's name
 * @param anchor the component's name in the source
 * @param type what its Java type says
 * @param struct the record that is its type or its element type, or null
 * @param name the name in Kafka's schemas
 * @param versions the versions in which it exists
 * @param flexible the override of the flexible versions, null where none was written or a redundant one was discarded
 * @param tagged the versions in which it is tagged, null where none were written
 * @param tag the tag, -1 where none was written
 * @param nullable the versions in which it may be null
 * @param defaultValue the default, null where none was written
 * @param ignorable whether a value may be dropped
 * @param mapKey whether it is part of the key
 * @param wireType the type that the Java type does not say
 * @param entityType what the value stands for
 * @param after for a retired field, the untagged component before it; null where none was written
 * @param about the component's documentation
 * @param logicalType what the values mean; null if the field is from a schema file, whose {@code about} has the type
 * @param required if the field is nullable on the wire but never null in Java, as a primitive in an event by name, the
 *     field as it is declared; a missing value reads as its default. Otherwise null
 */
public record FieldDeclaration(
        String component,
        SourceAnchor anchor,
        JavaType type,
        StructDeclaration struct,
        Located<String> name,
        Located<String> versions,
        Located<String> flexible,
        Located<String> tagged,
        Located<Integer> tag,
        Located<String> nullable,
        Located<String> defaultValue,
        boolean ignorable,
        Located<Boolean> mapKey,
        Located<WireType> wireType,
        Located<EntityType> entityType,
        Located<String> after,
        String about,
        LogicalType logicalType,
        @Nullable FieldDeclaration required) {

    /** Returns the field with the Java type and the default that it is declared with. */
    public FieldDeclaration declared() {
        return required == null ? this : required;
    }

    /** Returns the field's name in JSON, which is its schema name with a lowercase first letter. */
    public String jsonName() {
        String text = name.value();
        return text.isEmpty() ? text : Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns whether the field is tagged in all of its versions. */
    public boolean isAlwaysTagged() {
        return tag.written()
                && Ranges.read(tagged)
                        .orElse(Versions.ALL)
                        .contains(Ranges.read(versions).orElse(Versions.NONE));
    }

    /** Returns whether the field is untagged in some version. */
    public boolean hasPosition() {
        return !isAlwaysTagged() && type.carrier() != Carrier.TAGGED_FIELDS;
    }

    /** Returns a copy of a retired field with its position and its documentation. */
    FieldDeclaration placed(Located<String> position, String documentation) {
        return new FieldDeclaration(
                component,
                anchor,
                type,
                struct,
                name,
                versions,
                flexible,
                tagged,
                tag,
                nullable,
                defaultValue,
                ignorable,
                mapKey,
                wireType,
                entityType,
                position,
                documentation,
                logicalType,
                required);
    }

    /** Reads what the source assigns to the field of a class. */
    public Initializer initializer(ProcessingEnvironment environment) {
        return JavacEnvironment.initializer(anchor.element(), environment);
    }
}
