package dev.wirecord.io;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes boxed numbers from the three list classes that programs use most. The JIT inlines at most two classes at a call
 * site, so a loop that has seen three makes a virtual call for each element. Here {@code ArrayList} has its own
 * loop, the other two classes share one, and no further class reaches either.
 */
@NullMarked
final class CommonLists {

    // The class of List.of, List.copyOf and Stream.toList, unless the list has one or two elements.
    private static final Class<?> IMMUTABLE = List.of(1, 2, 3).getClass();
    private static final Class<?> ARRAY_VIEW = Arrays.asList(1, 2, 3).getClass();

    private CommonLists() {}

    /** Returns whether the list has one of the three classes. A subclass could override any method, so it does not count. */
    static boolean accepts(@Nullable List<?> values) {
        if (values == null) {
            return false;
        }
        Class<?> type = values.getClass();
        return type == ArrayList.class || type == IMMUTABLE || type == ARRAY_VIEW;
    }

    static int putInt32s(Output out, int start, List<Integer> values) {
        int size = values.size();
        out.requireRoom(start, size, Integer.BYTES);
        byte[] bytes = out.buffer;
        if (values instanceof ArrayList<Integer> list) {
            for (int i = 0; i < size; i++) {
                BigEndian.putInt(bytes, start + i * Integer.BYTES, ArrayWriter.nonNull(list.get(i), i));
            }
        } else {
            for (int i = 0; i < size; i++) {
                BigEndian.putInt(bytes, start + i * Integer.BYTES, ArrayWriter.nonNull(values.get(i), i));
            }
        }
        return start + size * Integer.BYTES;
    }

    static int putInt64s(Output out, int start, List<Long> values) {
        int size = values.size();
        out.requireRoom(start, size, Long.BYTES);
        byte[] bytes = out.buffer;
        if (values instanceof ArrayList<Long> list) {
            for (int i = 0; i < size; i++) {
                BigEndian.putLong(bytes, start + i * Long.BYTES, ArrayWriter.nonNull(list.get(i), i));
            }
        } else {
            for (int i = 0; i < size; i++) {
                BigEndian.putLong(bytes, start + i * Long.BYTES, ArrayWriter.nonNull(values.get(i), i));
            }
        }
        return start + size * Long.BYTES;
    }

    static int putFloat64s(Output out, int start, List<Double> values) {
        int size = values.size();
        out.requireRoom(start, size, Double.BYTES);
        byte[] bytes = out.buffer;
        if (values instanceof ArrayList<Double> list) {
            for (int i = 0; i < size; i++) {
                BigEndian.putLong(
                        bytes,
                        start + i * Double.BYTES,
                        Double.doubleToRawLongBits(ArrayWriter.nonNull(list.get(i), i)));
            }
        } else {
            for (int i = 0; i < size; i++) {
                BigEndian.putLong(
                        bytes,
                        start + i * Double.BYTES,
                        Double.doubleToRawLongBits(ArrayWriter.nonNull(values.get(i), i)));
            }
        }
        return start + size * Double.BYTES;
    }
}
