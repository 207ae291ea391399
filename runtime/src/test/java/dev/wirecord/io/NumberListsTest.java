package dev.wirecord.io;

import static dev.wirecord.io.BufferVariants.assertPuts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.Float64List;
import dev.wirecord.type.Int32List;
import dev.wirecord.type.Int64List;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a list of numbers has the bytes that {@link ByteBuffer} writes, whichever loop its class selects. */
class NumberListsTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 17})
    void writesInt32s(int size) {
        int[] numbers = new Random(size).ints(size).toArray();
        ByteBuffer expected = ByteBuffer.allocate(size * Integer.BYTES);
        expected.asIntBuffer().put(numbers);

        assertWrites(expected.array(), Int32List.of(numbers), ArrayWriter::putInt32List);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 17})
    void writesInt64s(int size) {
        long[] numbers = new Random(size).longs(size).toArray();
        ByteBuffer expected = ByteBuffer.allocate(size * Long.BYTES);
        expected.asLongBuffer().put(numbers);

        assertWrites(expected.array(), Int64List.of(numbers), ArrayWriter::putInt64List);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 17})
    void writesFloat64sWithThePayloadOfANan(int size) {
        double[] numbers = new Random(size).doubles(size).toArray();
        if (size > 0) {
            numbers[size / 2] = Double.longBitsToDouble(0x7ff8_0000_0000_0007L);
        }
        ByteBuffer expected = ByteBuffer.allocate(size * Double.BYTES);
        expected.asDoubleBuffer().put(numbers);

        assertWrites(expected.array(), Float64List.of(numbers), ArrayWriter::putFloat64List);
    }

    private static <E> void assertWrites(byte[] expected, List<E> decoded, ArrayKind.Write<List<E>> write) {
        List<List<E>> lists = new ArrayList<>(nullableCopies(decoded));
        lists.add(decoded);
        lists.add(List.copyOf(decoded));
        for (List<E> list : lists) {
            assertPuts(expected, (out, at) -> write.at(out, at, list));
        }
        for (int index = 0; index < decoded.size(); index++) {
            List<E> withNull = new ArrayList<>(decoded);
            withNull.set(index, null);
            for (List<E> list : nullableCopies(withNull)) {
                var error = assertThrows(InvalidValueException.class, () -> write.to(new ByteWriter(1_000), list));
                assertEquals("element " + index + " of an array is null", error.getMessage());
            }
        }
    }

    @SuppressWarnings({"unchecked", "JdkObsolete"}) // Only the list sees the array, and programs use linked lists too.
    private static <E> List<List<E>> nullableCopies(List<E> values) {
        return List.of(
                new ArrayList<>(values),
                Arrays.asList((E[]) values.toArray()),
                values.stream().toList(),
                Collections.unmodifiableList(values),
                new LinkedList<>(values),
                new CopyOnWriteArrayList<>(values));
    }

    @Test
    void onlyTheCommonClassesTakeTheFastPath() {
        List<Long> numbers = List.of(1L, 2L, 3L, 4L);

        assertTrue(CommonLists.accepts(numbers));
        assertTrue(CommonLists.accepts(numbers.stream().toList()));
        assertTrue(CommonLists.accepts(new ArrayList<>(numbers)));
        assertTrue(CommonLists.accepts(Arrays.asList(1L, 2L)));
        // Another thread may change this one, so its size must not be read only once.
        assertFalse(CommonLists.accepts(new CopyOnWriteArrayList<>(numbers)));
        assertFalse(CommonLists.accepts(null));
    }

    @Test
    void noListIsCopiedAndNoDecodedNumberIsBoxed() {
        List<Long> longs = Int64List.of(new Random(1).longs(1_000).toArray());
        List<Double> doubles = Float64List.of(new Random(1).doubles(1_000).toArray());
        List<Long> boxes = new ArrayList<>(longs);
        ByteWriter out = new ByteWriter(10_000);

        Allocation.assertBelow(1_000, () -> ArrayWriter.putInt64List(out, 0, longs));
        Allocation.assertBelow(1_000, () -> ArrayWriter.putFloat64List(out, 0, doubles));
        Allocation.assertBelow(1_000, () -> ArrayWriter.putInt64List(out, 0, boxes));
    }
}
