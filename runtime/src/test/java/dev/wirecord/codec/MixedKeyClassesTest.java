package dev.wirecord.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hash collisions are not counted for keys that a {@code HashMap} can order, which requires that all have one class. */
class MixedKeyClassesTest {

    @Test
    void oneKeyOfAnotherClassEnablesTheLimitOnCollisions() {
        List<Object> keys = new ArrayList<>();
        for (long i = 0; i < 300; i++) {
            // Long.hashCode combines the two halves with XOR, so each hash code is 0.
            keys.add(i << 32 | i);
        }
        assertEquals(300, Conversions.toSet(keys).size());

        keys.add("another class");

        assertThrows(IllegalArgumentException.class, () -> Conversions.toSet(keys));
    }
}
