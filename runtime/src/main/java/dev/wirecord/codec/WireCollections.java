package dev.wirecord.codec;

import dev.wirecord.io.ArrayWriter;
import dev.wirecord.type.ObjectList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Converts lists, sets and maps to and from the lists that codecs read and write. */
final class WireCollections {

    private WireCollections() {}

    @SuppressWarnings("unchecked") // the array is private and holds only converted values
    static <A, B> List<B> toList(List<A> elements, Function<A, B> conversion) {
        List<A> source = ArrayWriter.indexed(elements);
        Object[] converted = new Object[source.size()];
        for (int i = 0; i < converted.length; i++) {
            converted[i] = convert(source, i, conversion, "");
        }
        return (List<B>) ObjectList.wrap(converted);
    }

    static <E, W> List<W> toSortedList(Set<E> elements, Function<E, W> toWire) {
        List<W> wire = new ArrayList<>(elements.size());
        for (E element : elements) {
            wire.add(toWire.apply(Objects.requireNonNull(element, "element must not be null")));
        }
        HashCollisions.check(elements);
        wire.sort(WireOrder.DISTINCT);
        return wire;
    }

    private record Keyed<E>(Object key, E entry) implements Comparable<Keyed<E>> {
        @Override
        public int compareTo(Keyed<E> other) {
            return WireOrder.DISTINCT.compare(key, other.key);
        }
    }

    static <K, V, W, E> List<E> toSortedList(Map<K, V> map, Function<K, W> keyToWire, BiFunction<W, V, E> entry) {
        List<Keyed<E>> sorted = new ArrayList<>(map.size());
        for (Map.Entry<K, V> each : map.entrySet()) {
            W key = keyToWire.apply(Objects.requireNonNull(each.getKey(), "key must not be null"));
            sorted.add(new Keyed<>(
                    key, entry.apply(key, Objects.requireNonNull(each.getValue(), "value must not be null"))));
        }
        HashCollisions.check(map.keySet());
        Collections.sort(sorted);
        List<E> entries = new ArrayList<>(sorted.size());
        for (Keyed<E> each : sorted) {
            entries.add(each.entry());
        }
        return entries;
    }

    static <W, E> Set<E> toSet(List<W> wire, Function<W, E> fromWire) {
        checkCollisions(wire, fromWire, "");
        Set<E> set = new LinkedHashSet<>(capacity(wire));
        for (int i = 0; i < wire.size(); i++) {
            set.add(convert(wire, i, fromWire, ""));
        }
        if (set.size() < wire.size()) {
            // Different wire values may become one element, as unknown enum codes do. Sorting rejects only equal ones.
            new ArrayList<>(wire).sort(WireOrder.DISTINCT);
        }
        return Collections.unmodifiableSet(set);
    }

    static <E, K, V> Map<K, V> toMap(List<E> entries, Function<E, K> key, Function<E, V> value) {
        checkCollisions(entries, key, ".key");
        Map<K, V> map = new LinkedHashMap<>(capacity(entries));
        for (int i = 0; i < entries.size(); i++) {
            if (map.put(convert(entries, i, key, ".key"), value.apply(entries.get(i))) != null) {
                throw ConversionException.inElement("[" + i + "].key", new IllegalArgumentException("duplicate key"));
            }
        }
        return Collections.unmodifiableMap(map);
    }

    private static <W, K> void checkCollisions(List<W> wire, Function<W, K> key, String path) {
        if (wire.size() > HashCollisions.LIMIT && HashCollisions.areSlowFor(convert(wire, 0, key, path))) {
            HashCollisions.check(IntStream.range(0, wire.size())
                    .mapToObj(i -> convert(wire, i, key, path))
                    .toList());
        }
    }

    private static <A, B> B convert(List<A> elements, int index, Function<A, B> conversion, String path) {
        try {
            return conversion.apply(Objects.requireNonNull(elements.get(index), "element must not be null"));
        } catch (RuntimeException e) {
            throw ConversionException.inElement("[" + index + "]" + path, e);
        }
    }

    private static int capacity(List<?> elements) {
        return elements.size() + (elements.size() + 2) / 3;
    }
}
