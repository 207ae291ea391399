package dev.wirecord.testing;

import dev.wirecord.logical.SourceFacts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Matches the fields of a class with those of its struct. */
final class ClassFields {

    /** A field of the class; {@code schema} is null for its unknown tagged fields. */
    record Member(Field field, @Nullable FieldSchema schema) {

        @Nullable Object read(Object instance) {
            try {
                return field.get(instance);
            } catch (IllegalAccessException e) {
                throw new LinkageError("the field was made accessible", e);
            }
        }
    }

    private ClassFields() {}

    /**
     * Returns the stored fields of a class by name. The result is empty if they are inaccessible, or if the struct does not
     * describe the class, as when an adapter converts it.
     */
    static Optional<List<Member>> of(Class<?> type, StructSchema struct) {
        Map<String, FieldSchema> unmatched = new HashMap<>();
        struct.fields().stream()
                .filter(field -> !SourceFacts.of(field).isRetired())
                .forEach(field -> unmatched.put(javaName(field), field));
        List<Member> members = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (isStored(field)) {
                    FieldSchema schema = unmatched.remove(field.getName());
                    if ((schema == null && field.getType() != TaggedFields.class) || !field.trySetAccessible()) {
                        return Optional.empty();
                    }
                    members.add(new Member(field, schema));
                }
            }
        }
        members.sort(Comparator.comparing(member -> member.field.getName()));
        return unmatched.isEmpty() ? Optional.of(members) : Optional.empty();
    }

    private static boolean isStored(Field field) {
        return !field.isSynthetic()
                && !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers());
    }

    private static String javaName(FieldSchema field) {
        String component = SourceFacts.of(field).component();
        return component.isEmpty() ? Difference.schemaChild("", field.name()) : component;
    }
}
