package dev.wirecord.properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Checks the generated builder and index of a record with one of its values. */
record CompanionChecks(JavaObjects objects, Struct struct, Object value) {

    /** Checks that {@code from} copies the value, and that components that are not set have their defaults. */
    void checkBuilder(Random random, boolean isOfCustomApi) throws ReflectiveOperationException {
        Class<?> type = companion("Builder");
        Object copy = type.getMethod("from", value.getClass()).invoke(null, value);
        assertEquals(DeepText.of(value), DeepText.of(type.getMethod("build").invoke(copy)), "from(value).build()");

        Object builder = type.getConstructor().newInstance();
        RecordComponent[] components = value.getClass().getRecordComponents();
        List<Object> expected = new ArrayList<>();
        for (int i = 0; i < struct.fields().size(); i++) {
            Field field = struct.fields().get(i);
            if (field.hasDefault() && !(isOfCustomApi && field.isRequiredInCustomApi()) && random.nextBoolean()) {
                expected.add(objects.defaultOf(field));
            } else {
                expected.add(DeepText.get(components[i], value));
                type.getMethod(field.component(), components[i].getType()).invoke(builder, expected.get(i));
            }
        }
        assertEquals(
                DeepText.of(objects.struct(struct, expected, TaggedFields.EMPTY)),
                DeepText.of(type.getMethod("build").invoke(builder)),
                "build() with defaults");
    }

    /** Checks that the index of a keyed record finds the value by its keys. */
    void checkIndex() throws ReflectiveOperationException {
        List<RecordComponent> keys = new ArrayList<>();
        for (int i = 0; i < struct.fields().size(); i++) {
            if (struct.fields().get(i).mapKey()) {
                keys.add(value.getClass().getRecordComponents()[i]);
            }
        }
        if (keys.isEmpty()) {
            return;
        }
        Class<?> type = companion("Index");
        Object index = type.getMethod("of", List.class).invoke(null, List.of(value));
        Object found = type.getMethod(
                        "find", keys.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                .invoke(
                        index,
                        keys.stream().map(key -> DeepText.get(key, value)).toArray());
        assertSame(value, ((Optional<?>) found).orElse(null), "find");
    }

    private Class<?> companion(String suffix) throws ClassNotFoundException {
        return objects.loader().loadClass(struct.name().generatedName(suffix));
    }
}
