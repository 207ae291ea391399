package dev.wirecord.rejection;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request, or an element of one of its arrays.
 *
 * @param type a struct, or the type of a value without parts
 * @param value the value as {@link FieldValues} has it
 */
record RequestPart(FieldType type, Object value) {

    /** Something that the request does not speak of. */
    static final RequestPart UNNAMED = new RequestPart(
            new StructSchema("", Versions.ALL, List.of()), new FieldValues(Map.of(), Collections.emptySortedMap()));

    /** The name of the array in this part that has the given name, or else of the first array; empty without arrays. */
    Optional<String> arrayLike(String name) {
        List<String> arrays = fields().filter(field -> field.type() instanceof ArrayType)
                .map(FieldSchema::name)
                .toList();
        return arrays.contains(name) ? Optional.of(name) : arrays.stream().findFirst();
    }

    /** The elements of an array; none when it is null, or the version lacks it. */
    Stream<RequestPart> elements(String array) {
        return fields().filter(field -> field.name().equals(array))
                .flatMap(field -> value(field) instanceof List<?> elements && field.type() instanceof ArrayType type
                        ? elements.stream().map(element -> new RequestPart(type.element(), element))
                        : Stream.empty());
    }

    /**
     * Gives a field of an answer the value that it has here. An answer repeats the first field of what it answers, and its
     * texts and ids; other fields of the same name, such as offsets, have a meaning of their own there.
     */
    void copyTo(Map<String, @Nullable Object> answer, FieldSchema target, boolean isFirst) {
        if (!(value instanceof FieldValues)) {
            if (isFirst && type.equals(target.type())) {
                answer.put(target.name(), value);
            }
            return;
        }
        boolean isRepeated = isFirst || target.type() == ScalarType.STRING || target.type() == ScalarType.UUID;
        Optional<FieldSchema> same =
                fields().filter(field -> field.name().equals(target.name())).findFirst();
        Optional<FieldSchema> source = same.isEmpty() && isFirst ? fields().findFirst() : same;
        source.filter(field -> isRepeated && field.type().equals(target.type()))
                .ifPresent(field -> answer.put(target.name(), value(field)));
    }

    private Stream<FieldSchema> fields() {
        return type instanceof StructSchema struct && value instanceof FieldValues values
                ? struct.fields().stream().filter(field -> values.has(field.name()))
                : Stream.empty();
    }

    private @Nullable Object value(FieldSchema field) {
        return ((FieldValues) value).get(field.name());
    }
}
