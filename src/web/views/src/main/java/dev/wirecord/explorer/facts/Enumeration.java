package dev.wirecord.explorer.facts;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Numbers that have names.
 *
 * @param name what the numbers are of, mostly the name of Kafka's Java type
 * @param isBits whether the numbers are those of bits, of which a value may have several
 * @param names the names by number
 * @param fields the fields with such numbers, each as the name of its message and its own, with a dot between
 */
public record Enumeration(String name, boolean isBits, SortedMap<Integer, String> names, List<String> fields) {

    /** Copies names and fields. */
    public Enumeration {
        names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
        fields = List.copyOf(fields);
    }

    /**
     * The names of a value: one, or those of its bits.
     *
     * @return none when the value has no name, or a bit that has none
     */
    public List<String> namesOf(long value) {
        return delegate().namesOf(value);
    }

    /** The value with these names, in any case; empty when one is unknown, or there is not exactly one where only bits can have more. */
    public OptionalInt valueOf(String... called) {
        return delegate().valueOf(called);
    }

    private dev.wirecord.json.internal.Enumeration delegate() {
        return new dev.wirecord.json.internal.Enumeration(name, isBits, names, fields);
    }
}
