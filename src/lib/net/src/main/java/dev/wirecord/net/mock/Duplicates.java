package dev.wirecord.net.mock;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Handles requests that name something twice. Depending on the API, Kafka rejects the duplicates or uses the last one. */
public final class Duplicates {

    private Duplicates() {}

    /** Returns the keys that more than one element has. */
    public static <T, K> Set<K> keys(Collection<T> elements, Function<? super T, K> key) {
        Set<K> seen = new HashSet<>();
        Set<K> duplicates = new HashSet<>();
        for (T element : elements) {
            K each = key.apply(element);
            if (!seen.add(each)) {
                duplicates.add(each);
            }
        }
        return duplicates;
    }

    /** Returns the last element of each key, in the order in which the keys first appear. */
    public static <T> List<T> keepLast(List<T> elements, Function<? super T, ?> key) {
        if (elements.size() < 2) {
            return elements;
        }
        Map<Object, T> last = new LinkedHashMap<>();
        elements.forEach(element -> last.put(key.apply(element), element));
        return List.copyOf(last.values());
    }

    /** Merges the partitions of all entries for the same topic. Topics without partitions are omitted. */
    public static <T, K, P> Map<K, List<P>> mergeTopics(
            List<T> topics, Function<? super T, K> key, Function<? super T, List<P>> partitions) {
        Map<K, List<P>> merged = new LinkedHashMap<>();
        for (T topic : topics) {
            for (P partition : partitions.apply(topic)) {
                merged.computeIfAbsent(key.apply(topic), any -> new ArrayList<>())
                        .add(partition);
            }
        }
        return merged;
    }
}
