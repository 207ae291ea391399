package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.SourceFacts;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Warns about fields that a class has at run time and its codec lacks, as after an upgrade of a shared superclass. */
final class UnstoredFields {

    // For each class, because an application creates many serializers, and may load a class in several loaders.
    private static final ClassValue<Set<String>> CHECKED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private final Warnings warnings = new Warnings();
    private final Set<Class<?>> visited = new HashSet<>();
    private final MessageCodec<?> codec;

    private UnstoredFields(MessageCodec<?> codec) {
        this.codec = codec;
    }

    /** Checks the classes of a codec once. It never throws. */
    static void warn(MessageCodec<?> codec) {
        try {
            if (CHECKED.get(codec.recordType()).add(codec.getClass().getName()) && Events.isEvent(codec.schema())) {
                new UnstoredFields(codec)
                        .check(codec.recordType(), codec.schema().body());
            }
        } catch (RuntimeException | LinkageError ignored) {
            // Reflection fails in a native image, or if the class of a transient field is missing.
        }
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
        if (!unstored.isEmpty()) {
            warnings.once(
                    type.getName(),
                    () -> type.getName() + " has the fields " + unstored.keySet() + ", which the codec of "
                            + codec.recordType().getName() + " lacks, so their values are lost. Recompile the event"
                            + " against the classes that it runs with");
        }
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
