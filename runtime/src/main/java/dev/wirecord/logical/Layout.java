package dev.wirecord.logical;

import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import java.util.ArrayList;
import java.util.List;

/**
 * The Kafka type that carries a logical type.
 *
 * @param names the names of a struct's fields; empty for a scalar
 * @param types the types of those fields, or the alternatives for a scalar
 */
record Layout(List<String> names, List<ScalarType> types) {
    /** The layout of a kind whose Kafka type depends on the declaration; {@link Layouts} has its rule. */
    static final Layout DECLARED = scalar();

    static final Layout SECONDS_AND_NANOS = struct("Seconds", ScalarType.INT64).and("Nanos", ScalarType.INT32);

    static Layout scalar(ScalarType... alternatives) {
        return new Layout(List.of(), List.of(alternatives));
    }

    static Layout struct(String name, ScalarType type) {
        return new Layout(List.of(name), List.of(type));
    }

    /** Returns this struct with one more field. */
    Layout and(String name, ScalarType type) {
        return new Layout(append(names, name), append(types, type));
    }

    private static <T> List<T> append(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return List.copyOf(longer);
    }

    boolean isStruct() {
        return !names.isEmpty();
    }

    boolean matches(FieldType type) {
        if (!isStruct()) {
            return type instanceof ScalarType scalar && types.contains(scalar);
        }
        if (!(type instanceof StructSchema struct) || struct.fields().size() != names.size()) {
            return false;
        }
        for (int i = 0; i < names.size(); i++) {
            FieldSchema field = struct.fields().get(i);
            if (!field.name().equals(names.get(i)) || field.type() != types.get(i)) {
                return false;
            }
        }
        return true;
    }
}
