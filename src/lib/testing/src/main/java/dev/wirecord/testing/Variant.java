package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A decoded record in which one component is reset to the value that was on the wire.
 *
 * <p>A component may differ from its wire value because the constructor normalized it, or because the codec dropped or
 * swapped it. Passing the wire value to the constructor tells these apart: whatever it keeps must round-trip.
 *
 * @param path the component's path without list indexes
 * @param value the changed record
 */
record Variant(String path, Object value) {

    /** Returns one variant for each plain component that differs from the wire. Of a list, only the first record counts. */
    static List<Variant> of(@Nullable Object decoded, StructSchema struct, @Nullable Object wire) {
        if (decoded instanceof List<?> list
                && wire instanceof List<?> elements
                && !list.isEmpty()
                && !elements.isEmpty()) {
            return of(list.get(0), struct, elements.get(0)).stream()
                    .map(first -> new Variant(first.path, with(list, 0, first.value)))
                    .toList();
        }
        return decoded instanceof Record record && wire instanceof FieldValues values
                ? ofRecord(record, struct, values)
                : List.of();
    }

    /** Checks whether the difference is in the changed component. */
    boolean covers(Difference difference) {
        return RecordAccess.isNamed(difference.path().replaceAll("\\[\\d+]", ""), path);
    }

    private static List<Variant> ofRecord(Record record, StructSchema struct, FieldValues wire) {
        RecordAccess access = RecordAccess.of(record.getClass());
        Map<String, FieldSchema> fields = access.fieldsIn(struct);
        List<?> values = access.read(record);
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            RecordComponent component = access.components().get(i);
            FieldSchema field = fields.get(component.getName());
            if (field != null && RecordAccess.isNamed(field.name(), component.getName())) {
                for (Variant part : ofComponent(component, values.get(i), field, wire.get(field.name()))) {
                    access.create(with(values, i, part.value))
                            .ifPresent(changed -> variants.add(new Variant(part.path, changed)));
                }
            }
        }
        return variants;
    }

    private static List<Variant> ofComponent(
            RecordComponent component, @Nullable Object decoded, FieldSchema field, @Nullable Object wire) {
        String name = component.getName();
        if (field.struct() != null) {
            return of(decoded, field.struct(), wire).stream()
                    .map(part -> new Variant(Difference.child(name, part.path), part.value))
                    .toList();
        }
        Object plain = wire instanceof ByteBuffer bytes && component.getType() == byte[].class ? toArray(bytes) : wire;
        return plain != null && isInstance(component.getGenericType(), plain) && !Objects.deepEquals(plain, decoded)
                ? List.of(new Variant(name, plain))
                : List.of();
    }

    private static byte[] toArray(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static boolean isInstance(Type type, Object value) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType().equals(List.class)
                    && value instanceof List<?> list
                    && list.stream().allMatch(element -> isInstance(generic.getActualTypeArguments()[0], element));
        }
        // A supertype such as Object implies an adapter, for which the wire value means nothing.
        Class<?> exact = value instanceof ByteBuffer ? ByteBuffer.class : value.getClass();
        return type instanceof Class<?> plain
                && MethodType.methodType(plain).wrap().returnType() == exact;
    }

    private static List<Object> with(List<?> values, int index, Object value) {
        List<Object> copy = new ArrayList<>(values);
        copy.set(index, value);
        return copy;
    }
}
