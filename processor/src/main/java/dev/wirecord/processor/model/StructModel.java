package dev.wirecord.processor.model;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.wirecord.processor.conversion.DirectStruct;
import dev.wirecord.processor.conversion.SealedConversion;
import dev.wirecord.schema.StructSchema;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A struct, and the record that carries it.
 *
 * @param schema the struct
 * @param common whether fields may use it after its last version, or in none
 * @param className the record
 * @param fields the fields in the order of declaration
 * @param schemaFields the same and the retired fields, in the order of the schema
 * @param components the names of all of the record's components, in the order of its constructor
 * @param taggedFields the component for unknown tagged fields, or null when the record has none
 * @param access how its values are read, and how it is constructed
 * @param synthetic whether the struct stands for a Java type; it has no builder, and any record is private to the codec
 * @param direct the conversion of a synthetic struct that has no record, or null
 */
public record StructModel(
        StructSchema schema,
        boolean common,
        ClassName className,
        List<FieldModel> fields,
        List<FieldModel> schemaFields,
        List<String> components,
        String taggedFields,
        StructAccess access,
        boolean synthetic,
        @Nullable DirectStruct direct) {

    // C2 rejects a method that makes a call with about 55 arguments, such as that of a record's constructor.
    private static final int MAX_UNSPLIT_COMPONENTS = 50;

    public StructModel {
        fields = List.copyOf(fields);
        schemaFields = List.copyOf(schemaFields);
        components = List.copyOf(components);
    }

    /** Hashes the name alone: all fields, and theirs in turn, would take a sixth of the time to compile. */
    @Override
    public int hashCode() {
        return className.hashCode();
    }

    /** The name of the generated class with that suffix: the record's, with its enclosing classes before it. */
    public ClassName generatedName(String suffix) {
        return generatedName(className, suffix);
    }

    /** Returns the name of a class that is generated for a record. */
    public static ClassName generatedName(ClassName className, String suffix) {
        return ClassName.get(className.packageName(), String.join("_", className.simpleNames()) + suffix);
    }

    /** Returns the type that the struct is read into and written from. */
    public TypeName valueType() {
        return direct == null ? className : direct.wireType();
    }

    /** Returns whether the runtime reads and writes the struct, so that a codec has no methods for it. */
    public boolean isScalar() {
        return direct != null && !(direct instanceof SealedConversion);
    }

    /** Returns the Java type, and the superclasses that its fields may come from. */
    public List<ClassName> declaringClasses() {
        List<ClassName> inherited = access instanceof ClassAccess members ? members.superclasses() : List.of();
        return Stream.concat(Stream.of(className), inherited.stream()).toList();
    }

    /** Returns whether the record has so many components that its codec methods are split into parts. */
    public boolean isWide() {
        return components.size() > MAX_UNSPLIT_COMPONENTS;
    }

    /** Returns whether the Java type is a sealed interface, which has no constructor, accessor or builder. */
    public boolean isSealedEvent() {
        return !fields.isEmpty() && fields.get(0).isSelf();
    }

    /** Returns whether a field of a class is not set if its value is missing. */
    public boolean keepsInitializer(FieldModel field) {
        FieldModel required = field.required();
        return required != null
                && access instanceof ClassAccess members
                && members.keepsInitializer(
                        field.component(),
                        required.javaType(),
                        required.schema().defaultText());
    }

    /** Whether the record keeps the tagged fields that it does not know. */
    public boolean keepsTaggedFields() {
        return taggedFields != null;
    }

    /** The field of a component; null for the component of unknown tagged fields. */
    public FieldModel field(String component) {
        return fields.stream()
                .filter(field -> field.component().equals(component))
                .findFirst()
                .orElse(null);
    }
}
