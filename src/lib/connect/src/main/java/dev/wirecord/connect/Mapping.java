package dev.wirecord.connect;

import dev.wirecord.json.internal.StructValues;
import java.util.function.Function;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The Connect schema of a type, and the conversion of its wire values.
 *
 * @param conversion takes a value as {@link StructValues} holds it, never null
 */
record Mapping(Schema schema, Function<Object, @Nullable Object> conversion) {

    /** Builds a schema, since a sink that compares schemas must not see a builder. */
    static Schema build(SchemaBuilder builder, boolean isOptional) {
        return (isOptional ? builder.optional() : builder).build();
    }

    /** Returns a constant from the schema as {@link StructValues} holds it. */
    static @Nullable Object wireValue(@Nullable Object constant) {
        return constant instanceof Byte || constant instanceof Short || constant instanceof Integer
                ? (Object) ((Number) constant).longValue()
                : constant;
    }

    @Nullable Object convert(@Nullable Object wire) {
        return wire == null ? null : conversion.apply(wire);
    }
}
