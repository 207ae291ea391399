package dev.wirecord.type;

import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.io.BufferVariants.assertPuts;
import static dev.wirecord.io.BufferVariants.inputs;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.io.ArrayReader;
import dev.wirecord.io.Input;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of up to three and up to eight int32s have fast paths, and a list that repeats the previous one is reused. */
class Int32ListTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 8, 9})
    void doesNotReuseAListThatDiffersInOneElement(int size) {
        int[] first = new Random(size).ints(size).toArray();
        for (int index = 0; index < size; index++) {
            int[] second = first.clone();
            second[index]++;
            for (Input in : inputs(concat(bytesOf(first), bytesOf(second)), ReadProfile.STRICT)) {
                assertEquals(Arrays.stream(first).boxed().toList(), ArrayReader.readInt32List(in, size));
                assertEquals(Arrays.stream(second).boxed().toList(), ArrayReader.readInt32List(in, size));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void writesItsElementsWithAnyCapacity(int size) {
        int[] numbers = new Random(size).ints(size).toArray();

        assertPuts(bytesOf(numbers), Int32List.of(numbers)::put);
    }

    private static byte[] bytesOf(int[] numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Integer.BYTES);
        bytes.asIntBuffer().put(numbers);
        return bytes.array();
    }
}
