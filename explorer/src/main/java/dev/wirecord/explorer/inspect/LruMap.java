package dev.wirecord.explorer.inspect;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A map that evicts its least recently used entry, so that memory does not grow with the length of a capture. */
public final class LruMap<K, V> {

    private final Map<K, V> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final int capacity;

    /** Creates a map with at most {@code capacity} entries. */
    public LruMap(int capacity) {
        this.capacity = capacity;
    }

    /** Returns the value of a key, or null. */
    public @Nullable V get(K key) {
        return entries.get(key);
    }

    /** Adds or replaces an entry, and returns the value that it evicts, or null. */
    public @Nullable V put(K key, V value) {
        entries.put(key, value);
        return entries.size() > capacity
                ? entries.remove(entries.keySet().iterator().next())
                : null;
    }

    /** Returns a view of the keys. A call of {@link #get} ends an iteration, because it reorders the entries. */
    public Set<K> keys() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    /** Returns a copy of the values. */
    public List<V> values() {
        return List.copyOf(entries.values());
    }

    /** Removes an entry and returns its value, or null. */
    public @Nullable V remove(K key) {
        return entries.remove(key);
    }
}
