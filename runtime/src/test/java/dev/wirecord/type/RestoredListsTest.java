package dev.wirecord.type;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests lists that are created as Kryo creates them: with the no-argument constructor, and then {@code add}. */
class RestoredListsTest {

    static List<List<?>> lists() {
        return List.of(
                BooleanList.of(true, false),
                Int8List.of((byte) 1, (byte) 2),
                Int16List.of((short) 1, (short) 2),
                Int32List.of(1, 2, 3, 4),
                Int64List.of(1, 2),
                Float64List.of(1, 2),
                ObjectList.wrap(new String[] {"a", "b"}));
    }

    /** Checks the fields, because unsafe publication has no visible effect on x86. */
    @ParameterizedTest
    @MethodSource("lists")
    void theFirstReadWritesOnlyVolatileFields(List<?> original) throws ReflectiveOperationException {
        List<Object> restored = restore(original);
        Map<Field, Object> before = nonVolatileFields(restored);

        assertEquals(original, restored);

        assertEquals(before, nonVolatileFields(restored));
        assertThrows(UnsupportedOperationException.class, () -> restored.add(original.get(0)));
    }

    @SuppressWarnings("unchecked") // The list gets only the elements of another list of its class.
    private static List<Object> restore(List<?> original) throws ReflectiveOperationException {
        var constructor = original.getClass().getDeclaredConstructor();
        constructor.setAccessible(true);
        List<Object> list = (List<Object>) constructor.newInstance();
        original.forEach(list::add);
        return list;
    }

    private static Map<Field, Object> nonVolatileFields(List<?> list) throws IllegalAccessException {
        Map<Field, Object> values = new HashMap<>();
        for (Class<?> type : List.of(list.getClass(), ImmutableList.class)) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isVolatile(field.getModifiers())) {
                    field.setAccessible(true);
                    values.put(field, field.get(list));
                }
            }
        }
        return values;
    }
}
