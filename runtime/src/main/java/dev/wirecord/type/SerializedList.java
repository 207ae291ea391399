package dev.wirecord.type;

import java.io.InvalidObjectException;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.List;

/**
 * The serialization proxy of every list of this package. Its name and component are stored data.
 *
 * @param elements an array of the list's primitive type, or of objects
 */
record SerializedList(Object elements) implements Serializable {

    static SerializedList of(List<?> list) {
        Object array = Array.newInstance(elementType(list), list.size());
        for (int i = 0; i < list.size(); i++) {
            Array.set(array, i, list.get(i));
        }
        return new SerializedList(array);
    }

    private static Class<?> elementType(List<?> list) {
        if (list instanceof BooleanList) {
            return boolean.class;
        } else if (list instanceof Int8List) {
            return byte.class;
        } else if (list instanceof Int16List) {
            return short.class;
        } else if (list instanceof Int32List) {
            return int.class;
        } else if (list instanceof Int64List) {
            return long.class;
        }
        return list instanceof Float64List ? double.class : Object.class;
    }

    // The array is copied, because other objects of the stream can refer to it.
    private Object readResolve() throws InvalidObjectException {
        if (elements instanceof boolean[] array) {
            return BooleanList.of(array);
        } else if (elements instanceof byte[] array) {
            return Int8List.of(array);
        } else if (elements instanceof short[] array) {
            return Int16List.of(array);
        } else if (elements instanceof int[] array) {
            return Int32List.of(array);
        } else if (elements instanceof long[] array) {
            return Int64List.of(array);
        } else if (elements instanceof double[] array) {
            return Float64List.of(array);
        } else if (elements instanceof Object[] array && !Arrays.asList(array).contains(null)) {
            return ObjectList.wrap(array.clone());
        }
        throw new InvalidObjectException("the elements of a list must be an array without nulls");
    }
}
