package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the classes that an event stores as structs, by reflection along its schema. */
final class StoredClasses {

    private final Map<Class<?>, Set<String>> found = new LinkedHashMap<>();
    private final Set<Class<?>> visited = new HashSet<>();

    private StoredClasses() {}

    /** Returns each class with the names of the fields that it has at run time and the codec lacks. */
    static Map<Class<?>, Set<String>> of(MessageCodec<?> codec) {
        StoredClasses classes = new StoredClasses();
        classes.check(codec.recordType(), codec.schema().body());
        return classes.found;
    }

    private void check(Class<?> type, StructSchema struct) {
        if (Modifier.isAbstract(type.getModifiers())) {
            struct.fields().forEach(value -> checkValue(DeclaredType.of(type), value));
            return;
        }
        Map<String, Field> unstored = new TreeMap<>();
        DeclaredType.fields(type)
                .filter(field -> !Modifier.isTransient(field.getModifiers()) && field.getType() != TaggedFields.class)
                .forEach(field -> unstored.putIfAbsent(field.getName(), field));
        for (FieldSchema stored : struct.fields()) {
            if (!SourceFacts.of(stored).isRetired()) {
                Field field = unstored.remove(FieldNames.javaName(stored));
                if (field == null) {
                    // The struct describes another class, to which an adapter converts this one.
                    return;
                }
                checkValue(new DeclaredType(field.getGenericType(), type), stored);
            }
        }
        found.put(type, unstored.keySet());
    }

    private void checkValue(DeclaredType type, FieldSchema field) {
        StructSchema struct = field.struct();
        if (struct == null) {
            return;
        }
        if (type.is(Map.class) && LogicalType.is(field, Kind.MAP)) {
            checkValue(type.element(), struct.fields().get(1));
        } else if (type.isContainer()) {
            checkValue(type.element(), field);
        } else if (LogicalType.is(field, Kind.UNION)) {
            type.cases().forEach(each -> struct.fields().forEach(option -> checkValue(DeclaredType.of(each), option)));
        } else if (FieldNames.holdsObject(field) && isNamedAfter(struct, type.raw()) && visited.add(type.raw())) {
            check(type.raw(), struct);
        }
    }

    // The processor separates equal names with a prefix and a number.
    private static boolean isNamedAfter(StructSchema struct, Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        String prefix = outer == null ? type.getPackageName().replaceAll(".*\\.|_", "") : outer.getSimpleName();
        return struct.name()
                .matches("(?i:" + Pattern.quote(prefix) + ")?" + Pattern.quote(type.getSimpleName()) + "\\d*");
    }
}
