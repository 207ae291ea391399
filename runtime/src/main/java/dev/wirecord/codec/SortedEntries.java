package dev.wirecord.codec;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a small map whose keys are ascending strings, as a codec writes them. Such keys are distinct, so decoding
 * need not hash them. The first lookups use binary search, and later ones a hash table of indexes. Thread-safe.
 */
final class SortedEntries<K, V> extends AbstractMap<K, V> {

    private static final int MAX_SIZE = 32;

    /** A program that needs more lookups than this usually needs many, for which the table is faster. */
    private static final int MAX_SEARCHES = 2;

    /** A power of two, which leaves most slots empty. */
    private static final int SLOTS = 4 * MAX_SIZE;

    private final List<K> keys;
    private final List<V> values;

    /** Concurrent lookups can lose a count, which only delays the table. */
    private int searches;

    /** Has each key's index plus one, at or after the slot of its hash code. */
    private volatile byte @Nullable [] table;

    /** Takes ownership of both lists, whose keys have passed {@link #canHold}. */
    SortedEntries(List<K> keys, List<V> values) {
        this.keys = keys;
        this.values = values;
    }

    /** Returns whether the keys are few, and are strings in strictly ascending order. */
    static boolean canHold(List<?> keys) {
        if (keys.size() > MAX_SIZE) {
            return false;
        }
        String previous = null;
        for (int i = 0; i < keys.size(); i++) {
            if (!(keys.get(i) instanceof String key) || (previous != null && key.compareTo(previous) <= 0)) {
                return false;
            }
            previous = key;
        }
        return true;
    }

    /** Returns the index of a key, or a negative number if there is none. */
    @SuppressWarnings("unchecked") // canHold has checked every key.
    private int indexOf(@Nullable Object key) {
        if (!(key instanceof String text)) {
            return -1;
        }
        byte[] slots = table;
        if (slots == null) {
            if (searches++ < MAX_SEARCHES) {
                return Collections.binarySearch((List<String>) keys, text);
            }
            slots = buildTable();
            table = slots;
        }
        int slot = firstSlot(text);
        while (slots[slot] != 0 && !text.equals(keys.get(slots[slot] - 1))) {
            slot = nextSlot(slot);
        }
        return slots[slot] - 1;
    }

    private byte[] buildTable() {
        byte[] slots = new byte[SLOTS];
        for (int i = 0; i < keys.size(); i++) {
            int slot = firstSlot((String) keys.get(i));
            while (slots[slot] != 0) {
                slot = nextSlot(slot);
            }
            slots[slot] = (byte) (i + 1);
        }
        return slots;
    }

    private static int firstSlot(String key) {
        return key.hashCode() & (SLOTS - 1);
    }

    private static int nextSlot(int slot) {
        return (slot + 1) & (SLOTS - 1);
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return indexOf(key) >= 0;
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        int index = indexOf(key);
        return index < 0 ? null : values.get(index);
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        for (int i = 0; i < keys.size(); i++) {
            action.accept(keys.get(i), values.get(i));
        }
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return keys.size();
            }

            @Override
            public Iterator<Entry<K, V>> iterator() {
                return new EntryIterator();
            }
        };
    }

    private final class EntryIterator implements Iterator<Entry<K, V>> {

        private final Iterator<K> key = keys.iterator();
        private final Iterator<V> value = values.iterator();

        @Override
        public boolean hasNext() {
            return key.hasNext();
        }

        @Override
        public Entry<K, V> next() {
            return new SimpleImmutableEntry<>(key.next(), value.next());
        }
    }
}
