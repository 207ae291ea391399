package dev.wirecord.properties;

import dev.wirecord.schema.Versions;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A record component in a generated {@link Declaration}, with the attributes of its {@code @KafkaField}.
 *
 * @param schemaName the {@code name} attribute, or empty
 * @param tag the tag, or -1
 * @param defaultValue a value of a {@link Scalar}, the name of an enum constant, or {@link Default#NULL}
 * @param after for an untagged retired field, the component before it, or an empty string if it is the first
 * @param absent the wire value of null or of an empty optional, as a value of a {@link Scalar} or as an enum code
 * @param isUnsigned whether a time, an enum or another type that is encoded as an int or long has the unsigned type
 * @param flexible the {@code flexible} attribute
 */
record Field(
        String component,
        String schemaName,
        JavaType type,
        Versions versions,
        int tag,
        Versions tagged,
        Versions nullable,
        Optional<Object> defaultValue,
        Optional<Object> absent,
        boolean ignorable,
        boolean mapKey,
        Optional<String> after,
        boolean isUnsigned,
        Optional<Versions> flexible) {

    /** Stands for {@code defaultValue = "null"}. */
    enum Default {
        NULL
    }

    /** A mutable copy of a field. */
    static final class Copy {
        String component;
        String schemaName;
        JavaType type;
        Versions versions;
        int tag;
        Versions tagged;
        Versions nullable;
        Optional<Object> defaultValue;
        Optional<Object> absent;
        boolean ignorable;
        boolean mapKey;
        Optional<String> after;
        boolean isUnsigned;
        Optional<Versions> flexible;

        private Copy(Field field) {
            component = field.component;
            schemaName = field.schemaName;
            type = field.type;
            versions = field.versions;
            tag = field.tag;
            tagged = field.tagged;
            nullable = field.nullable;
            defaultValue = field.defaultValue;
            absent = field.absent;
            ignorable = field.ignorable;
            mapKey = field.mapKey;
            after = field.after;
            isUnsigned = field.isUnsigned;
            flexible = field.flexible;
        }

        private Field toField() {
            return new Field(
                    component,
                    schemaName,
                    type,
                    versions,
                    tag,
                    tagged,
                    nullable,
                    defaultValue,
                    absent,
                    ignorable,
                    mapKey,
                    after,
                    isUnsigned,
                    flexible);
        }
    }

    /** Returns a field without {@code @KafkaField}. */
    static Field of(String component, JavaType type) {
        return new Field(
                component,
                "",
                type,
                Versions.ALL,
                -1,
                Versions.NONE,
                Versions.NONE,
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                false,
                Optional.empty());
    }

    Field with(Consumer<Copy> change) {
        Copy copy = new Copy(this);
        change.accept(copy);
        return copy.toField();
    }

    /** Returns the {@code name} attribute, or else the name of the component. */
    String name() {
        return schemaName.isEmpty() ? component : schemaName;
    }

    /** Returns whether the field has no position in any version. */
    boolean isAlwaysTagged() {
        return tag >= 0 && tagged.contains(versions);
    }

    boolean isNullByDefault() {
        return defaultValue.equals(Optional.of(Default.NULL))
                || type == Scalar.RECORDS
                || (!nullable.isNone() && TypeRules.isNullableAsOptional(type));
    }

    /** Returns the type that {@code absent} refers to. */
    JavaType presentType() {
        return TypeRules.isOptional(type) ? type.parts().get(0) : type;
    }

    /** Returns whether the component is an optional, or nullable in some version. */
    boolean canBeAbsent() {
        return TypeRules.isOptional(type) || !nullable.isNone();
    }

    /** Returns whether the builder of a custom API throws if the field is not set. */
    boolean isRequiredInCustomApi() {
        if (!versions.equals(Versions.ALL) || tag >= 0 || defaultValue.isPresent() || isNullByDefault()) {
            return false;
        }
        return switch (type) {
            case JavaType.Struct struct -> struct.fields().stream().anyMatch(Field::isRequiredInCustomApi);
            case JavaType.Container _, JavaType.MapType _, JavaType.Boxed _ -> false;
            case Scalar scalar -> !scalar.hasEmptyValue();
            default -> true;
        };
    }

    boolean hasDefault() {
        return isNullByDefault() || defaultValue.isPresent() || type.hasDefault();
    }
}
