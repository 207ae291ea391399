package dev.wirecord.type;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds the elements of the lists that Kryo is restoring. Kryo ignores {@code writeReplace}: it creates every collection
 * empty, with or without a constructor, and then calls {@code add}. Such a list takes its elements from here when it is first
 * read, and accepts no more, so no caller sees it change.
 *
 * <p>The elements are not in the list, because a second field would make each decoded list eight bytes larger, and a field
 * that is either an array or a buffer slows down encoding. Thread-safe.
 */
final class PendingElements {

    private static final Map<Key, List<Object>> BY_LIST = new ConcurrentHashMap<>();

    // The keys of lists that were discarded without being read.
    private static final ReferenceQueue<Object> DISCARDED = new ReferenceQueue<>();

    private PendingElements() {}

    static void add(Object list, Object element) {
        Objects.requireNonNull(element, "element must not be null");
        for (Reference<?> key = DISCARDED.poll(); key != null; key = DISCARDED.poll()) {
            BY_LIST.remove((Key) key);
        }
        List<Object> elements = BY_LIST.get(new Key(list, null));
        if (elements == null) {
            elements = new ArrayList<>();
            BY_LIST.put(new Key(list, DISCARDED), elements);
        }
        elements.add(element);
    }

    /** Removes the elements of a list, and returns them in a new array. */
    static <A> A take(Object list, IntFunction<A> newArray) {
        Key key = new Key(list, null);
        List<Object> elements = BY_LIST.getOrDefault(key, List.of());
        A array = newArray.apply(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            set(array, i, elements.get(i));
        }
        // Last, so that its memory barrier precedes the store of the array in the list, which readers do not lock.
        BY_LIST.remove(key);
        return array;
    }

    // Without reflection, because the browser script reaches this code.
    private static void set(Object array, int index, Object element) {
        if (array instanceof boolean[] booleans) {
            booleans[index] = (boolean) element;
        } else if (array instanceof byte[] bytes) {
            bytes[index] = (byte) element;
        } else if (array instanceof short[] shorts) {
            shorts[index] = (short) element;
        } else if (array instanceof int[] ints) {
            ints[index] = (int) element;
        } else if (array instanceof long[] longs) {
            longs[index] = (long) element;
        } else if (array instanceof double[] doubles) {
            doubles[index] = (double) element;
        } else {
            ((Object[]) array)[index] = element;
        }
    }

    /** Compares lists by identity, because their own {@code equals} would read them. */
    private static final class Key extends WeakReference<Object> {

        private final int hash;

        Key(Object list, @Nullable ReferenceQueue<Object> queue) {
            super(list, queue);
            this.hash = System.identityHashCode(list);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object list = get();
            return this == other || (list != null && other instanceof Key key && key.get() == list);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
