package dev.wirecord.record;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Finds the byte arrays that an object keeps alive, by following the instance fields of Wirecord's classes. Unlike the size of
 * the heap, the result does not depend on other threads or on the garbage collector.
 */
final class ReachableArrays {

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReachableArrays() {}

    /** Returns the total length of the arrays, without those inside objects of the JDK or of a compression library. */
    static long totalLength(Object root) {
        return new ReachableArrays().visit(root);
    }

    private long visit(Object object) {
        if (object == null || !visited.add(object)) {
            return 0;
        }
        if (object instanceof byte[] array) {
            return array.length;
        }
        long length = 0;
        for (Class<?> type = object.getClass();
                type.getName().startsWith("dev.wirecord.");
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    length += visit(read(field, object));
                }
            }
        }
        return length;
    }

    private static Object read(Field field, Object owner) {
        field.setAccessible(true);
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }
}
