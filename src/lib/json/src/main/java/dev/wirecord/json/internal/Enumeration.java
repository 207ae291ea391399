package dev.wirecord.json.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;

/**
 * Numbers that have names. The collections are shared, not copied, and must not be modified.
 *
 * @param name what the numbers are of, mostly the name of Kafka's Java type
 * @param isBits whether the numbers are those of bits, of which a value may have several
 * @param names the names by number
 * @param fields the fields with such numbers, each as the name of its message and its own, with a dot between
 */
public record Enumeration(String name, boolean isBits, SortedMap<Integer, String> names, List<String> fields) {

    /**
     * The names of a value: one, or those of its bits.
     *
     * @return none when the value has no name, or a bit that has none
     */
    public List<String> namesOf(long value) {
        if (!isBits) {
            return value == (int) value
                    ? Optional.ofNullable(names.get((int) value)).stream().toList()
                    : List.of();
        }
        List<String> set = new ArrayList<>();
        long named = 0;
        for (Map.Entry<Integer, String> bit : names.entrySet()) {
            long mask = 1L << bit.getKey();
            if ((value & mask) != 0) {
                set.add(bit.getValue());
                named |= mask;
            }
        }
        return named == value ? set : List.of();
    }

    /** The value with these names, in any case; empty when one is unknown, or there is not exactly one where only bits can have more. */
    public OptionalInt valueOf(String... called) {
        if (!isBits && called.length != 1) {
            return OptionalInt.empty();
        }
        int value = 0;
        for (String each : called) {
            // The constants of a Java enum may differ only in case.
            boolean isExact = names.containsValue(each);
            Optional<Integer> number = names.entrySet().stream()
                    .filter(entry -> isExact
                            ? entry.getValue().equals(each)
                            : entry.getValue().equalsIgnoreCase(each))
                    .map(Map.Entry::getKey)
                    .findFirst();
            if (number.isEmpty()) {
                return OptionalInt.empty();
            }
            value |= isBits ? 1 << number.get() : number.get();
        }
        return OptionalInt.of(value);
    }
}
