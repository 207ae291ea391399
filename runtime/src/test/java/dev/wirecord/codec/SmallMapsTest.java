package dev.wirecord.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A decoded map behaves as an unmodifiable {@code LinkedHashMap}, whether or not it is a sorted list. */
class SmallMapsTest {

    /** "Aa" and "BB" have the same hash code, so many keys collide. */
    private static final List<String> PARTS = List.of("Aa", "BB", "", "z", "\u00e9", "\uff21", "\ud83d\ude00");

    private final Random random = new Random(1);

    private String randomKey() {
        return String.join(
                "", random.ints(3, 0, PARTS.size()).mapToObj(PARTS::get).toList());
    }

    @Test
    void agreesWithALinkedHashMapInEverySizeAndOrder() {
        for (int run = 0; run < 400; run++) {
            TreeSet<String> distinct = new TreeSet<>();
            while (distinct.size() < run % 40) {
                distinct.add(randomKey());
            }
            List<String> keys = new ArrayList<>(distinct);
            if (random.nextInt(4) == 0) {
                Collections.shuffle(keys, random);
            }
            Map<String, Integer> expected = new LinkedHashMap<>();
            keys.forEach(key -> expected.put(key, random.nextInt()));

            assertAgree(expected, Conversions.toMap(keys, List.copyOf(expected.values())));
        }
    }

    private void assertAgree(Map<String, Integer> expected, Map<String, Integer> map) {
        for (int lookup = 0; lookup < 50; lookup++) {
            String key = randomKey();
            assertEquals(expected.get(key), map.get(key));
            assertEquals(expected.containsKey(key), map.containsKey(key));
        }
        assertEquals(expected, map);
        assertEquals(map, expected);
        assertEquals(expected.hashCode(), map.hashCode());
        assertEquals(expected.toString(), map.toString());
        assertEquals(List.copyOf(expected.entrySet()), List.copyOf(map.entrySet()));
        assertEquals(List.copyOf(expected.values()), List.copyOf(map.values()));
        assertEquals(expected.keySet(), map.keySet());
        Map<String, Integer> visited = new LinkedHashMap<>();
        map.forEach(visited::put);
        assertEquals(expected.toString(), visited.toString());
    }

    @Test
    void hasNoKeyOfAnotherType() {
        Map<Object, Integer> map = Conversions.toMap(List.<Object>of("1", "2"), List.of(1, 2));

        assertNull(map.get(1));
        assertFalse(map.containsKey(null));
    }

    @Test
    void rejectsADuplicateAmongSortedKeys() {
        RuntimeException failure =
                assertThrows(RuntimeException.class, () -> Conversions.toMap(List.of("a", "b", "b"), List.of(1, 2, 3)));

        assertEquals("duplicate key", ConversionException.unwrap(failure).getMessage());
    }

    @Test
    void cannotBeChangedThroughAView() {
        Map<String, Integer> map = Conversions.toMap(new ArrayList<>(List.of("a")), new ArrayList<>(List.of(1)));

        assertThrows(UnsupportedOperationException.class, () -> map.keySet().remove("a"));
        assertThrows(UnsupportedOperationException.class, () -> map.values().clear());
        assertThrows(
                UnsupportedOperationException.class,
                () -> map.entrySet().iterator().next().setValue(2));
    }
}
