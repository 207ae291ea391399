package dev.wirecord.properties;

import dev.wirecord.schema.Versions;
import java.util.Optional;

/**
 * A record component in a generated {@link Declaration}, with the attributes of its {@code @KafkaField}.
 *
 * @param schemaName the {@code name} attribute, or empty
 * @param tag the tag, or -1
 * @param defaultValue a value of a {@link Scalar}, the name of an enum constant, or {@link Default#NULL}
 * @param absent the wire value of null or of an empty optional, as a value of a {@link Scalar} or as an enum code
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
        boolean mapKey) {

    /** Stands for {@code defaultValue = "null"}. */
    enum Default {
        NULL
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

    boolean hasDefault() {
        return isNullByDefault() || defaultValue.isPresent() || type.hasDefault();
    }
}
