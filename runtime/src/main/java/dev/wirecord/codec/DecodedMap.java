package dev.wirecord.codec;

import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable map in wire order. Kryo cannot restore {@link Collections#unmodifiableMap}: it creates an empty instance,
 * with or without a constructor, and calls {@code put}. Such an instance accepts entries only until it is first read.
 */
final class DecodedMap<K, V> implements Map<K, V>, Serializable {

    private static final long serialVersionUID = 1L;

    private transient @Nullable Map<K, V> entries;
    private transient boolean complete;

    @SuppressWarnings("unused") // Kryo calls it, and then put.
    private DecodedMap() {}

    DecodedMap(Map<K, V> entries) {
        this.entries = entries;
        this.complete = true;
    }

    /** Returns the map that this one wraps, for a caller that takes ownership of it. */
    Map<K, V> backingMap() {
        return entries();
    }

    private Map<K, V> entries() {
        if (!complete) {
            complete = true;
        }
        return entries == null ? Collections.emptyMap() : entries;
    }

    @Override
    public int size() {
        return entries().size();
    }

    @Override
    public boolean isEmpty() {
        return entries().isEmpty();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return entries().containsKey(key);
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return entries().containsValue(value);
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        return entries().get(key);
    }

    @Override
    public Set<K> keySet() {
        return Collections.unmodifiableSet(entries().keySet());
    }

    @Override
    public Collection<V> values() {
        return Collections.unmodifiableCollection(entries().values());
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return Collections.unmodifiableMap(entries()).entrySet();
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        entries().forEach(action);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || entries().equals(other);
    }

    @Override
    public int hashCode() {
        return entries().hashCode();
    }

    @Override
    public String toString() {
        return entries().toString();
    }

    @Override
    public @Nullable V put(K key, V value) {
        if (complete) {
            throw unmodifiable();
        }
        if (entries == null) {
            entries = new LinkedHashMap<>();
        }
        return entries.put(key, value);
    }

    @Override
    public V remove(@Nullable Object key) {
        throw unmodifiable();
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> others) {
        throw unmodifiable();
    }

    @Override
    public void clear() {
        throw unmodifiable();
    }

    private static UnsupportedOperationException unmodifiable() {
        return new UnsupportedOperationException("the map is unmodifiable");
    }

    private Object writeReplace() {
        return new Serialized(List.copyOf(keySet()), List.copyOf(values()));
    }

    private void readObject(ObjectInputStream in) throws InvalidObjectException {
        throw new InvalidObjectException("a map must be serialized as DecodedMap.Serialized");
    }

    /** The serialization proxy. Its name and components are stored data. */
    private record Serialized(List<?> keys, List<?> values) implements Serializable {

        Serialized {
            if (keys.size() != values.size()) {
                throw new IllegalArgumentException("a map must have one value for each key");
            }
        }

        private Object readResolve() throws InvalidObjectException {
            try {
                return Conversions.toMap(List.copyOf(keys), List.copyOf(values));
            } catch (RuntimeException e) {
                throw new InvalidObjectException("invalid map: " + ConversionException.unwrap(e));
            }
        }
    }
}
