package dev.wirecord.testing;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether {@code equals} can tell a faulty copy of a value from a correct one. */
final class ValueEquality {

    // A record's equals distinguishes 0.0 from -0.0, which a correct codec may not.
    private static final Set<Class<?>> FLOATING_POINT =
            Set.of(double.class, float.class, Double.class, Float.class, OptionalDouble.class);

    private ValueEquality() {}

    /** Returns false for a class that compares by identity, and for a record that may contain one, such as an array. */
    static boolean isReliable(Class<?> type) {
        return type.isRecord() ? isReliable(type, new HashSet<>()) : overridesEquals(type);
    }

    private static boolean isReliable(Type type, Set<Type> visited) {
        if (!visited.add(type)) {
            return true;
        }
        if (type instanceof ParameterizedType generic) {
            return isReliable(generic.getRawType(), visited)
                    && Stream.of(generic.getActualTypeArguments()).allMatch(argument -> isReliable(argument, visited));
        }
        if (!(type instanceof Class<?> plain) || FLOATING_POINT.contains(plain)) {
            return false;
        }
        if (plain == Collection.class) {
            // It decodes as a list, which equals no set or queue.
            return false;
        }
        if (plain.isRecord()) {
            return Stream.of(plain.getRecordComponents())
                    .allMatch(component -> isReliable(component.getGenericType(), visited));
        }
        if (plain.isSealed() && Modifier.isAbstract(plain.getModifiers()) && !plain.isEnum()) {
            return Stream.of(plain.getPermittedSubclasses()).allMatch(subclass -> isReliable(subclass, visited));
        }
        return plain.isPrimitive() || overridesEquals(plain);
    }

    private static boolean overridesEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            // Interfaces do not inherit the methods of Object.
            return false;
        }
    }
}
