package dev.wirecord.upgrade;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Reads private tables and Kafka's internal classes by reflection. If this module compiled against a class that Kafka then moved,
 * no test would run.
 */
final class Internals {

    private Internals() {}

    static Class<?> load(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw missing(name, e);
        }
    }

    /** Returns a field of an object, or a static field if the target is a class. */
    static Object field(Object target, String name) {
        try {
            Field field = type(target).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw missing(type(target).getName() + "." + name, e);
        }
    }

    /** Calls a method of an object, or a static method if the target is a class. Its unchecked exceptions are rethrown. */
    static Object call(Object target, String name, Object... arguments) {
        String member = type(target).getName() + "." + name;
        for (Method method : type(target).getDeclaredMethods()) {
            if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
                method.setAccessible(true);
                try {
                    return method.invoke(target, arguments);
                } catch (ReflectiveOperationException e) {
                    if (e.getCause() instanceof RuntimeException thrown) {
                        throw thrown;
                    }
                    if (e.getCause() instanceof Error thrown) {
                        throw thrown;
                    }
                    if (e instanceof InvocationTargetException) {
                        throw new IllegalStateException(member + " failed", e.getCause());
                    }
                    throw missing(member, e);
                }
            }
        }
        throw missing(member, new NoSuchMethodException(member));
    }

    private static Class<?> type(Object target) {
        if (target instanceof Enum<?> constant) {
            return constant.getDeclaringClass();
        }
        return target instanceof Class<?> type ? type : target.getClass();
    }

    private static AssertionError missing(String name, Exception cause) {
        String test = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getFileName)
                        .filter(file -> file != null && file.endsWith("Test.java"))
                        .findFirst()
                        .orElse(""));
        return new AssertionError(Sources.TESTS + test + ": replace " + name + ", which was moved or removed", cause);
    }
}
