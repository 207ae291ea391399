package dev.wirecord.codec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Supports the generated codecs of classes. Programs do not need this class. Thread-safe. */
@SuppressWarnings("exports") // callers do not need JSpecify
public final class ClassValues {

    private ClassValues() {}

    /** Returns a mutable copy of a list, or null for null. */
    public static <E> @Nullable List<E> mutableList(@Nullable List<E> list) {
        if (list == null) {
            return null;
        }
        // The copy constructor would copy the elements twice.
        List<E> copy = new ArrayList<>(list.size());
        for (int i = 0; i < list.size(); i++) {
            copy.add(list.get(i));
        }
        return copy;
    }

    /**
     * Returns a value whose lists, sets and maps are mutable, and keep their order. The value must not be used afterwards.
     *
     * @param depth how many nested collections and optionals belong to the codec; anything below comes from an adapter
     */
    @SuppressWarnings("unchecked") // The declared type is an interface that the copy implements too.
    public static <T> @Nullable T mutable(@Nullable T value, int depth) {
        return (T) copy(value, depth);
    }

    private static @Nullable Object copy(@Nullable Object value, int depth) {
        if (depth == 0) {
            return value;
        }
        if (value instanceof Map<?, ?> map) {
            Map<?, ?> entries = map instanceof DecodedMap<?, ?> decoded ? decoded.backingMap() : map;
            if (depth == 1 && entries instanceof LinkedHashMap) {
                return entries;
            }
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            entries.forEach((key, member) -> copy.put(key, copy(member, depth - 1)));
            return copy;
        }
        if (value instanceof List<?> list) {
            return mutableList(list);
        }
        if (value instanceof Set<?> set) {
            return new LinkedHashSet<>(set);
        }
        return value instanceof Optional<?> optional ? optional.map(content -> copy(content, depth - 1)) : value;
    }

    /** Creates the exception for an instance of a subclass, whose own fields would be lost. */
    public static RuntimeException subclass(String struct, Class<?> expected, Object value) {
        return ConversionException.inField(
                struct,
                "",
                new IllegalArgumentException("expected " + expected.getName() + ", but was its subclass "
                        + value.getClass().getName()
                        + ", whose own fields would be lost; copy the value, or declare the"
                        + " subclasses as the cases of a sealed interface"));
    }

    /**
     * Rejects an instance whose fields hold the arguments of its constructor in another order. The parameters of one type
     * can be reordered without a change in the signature, so a build tool may keep a codec that would swap them.
     *
     * @throws IllegalStateException if the fields are a permutation of the arguments
     */
    public static void requireSameOrder(Class<?> type, List<?> arguments, List<?> fields) {
        List<@Nullable Object> remaining = new ArrayList<>(fields);
        if (!arguments.equals(fields) && arguments.stream().allMatch(remaining::remove)) {
            throw new IllegalStateException("the constructor of " + type.getName() + " has swapped its arguments;"
                    + " if its parameters were reordered, rebuild the module with the event");
        }
    }
}
