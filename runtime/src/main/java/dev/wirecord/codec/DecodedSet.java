package dev.wirecord.codec;

import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable set in wire order. Kryo cannot restore {@link Collections#unmodifiableSet}: it creates an empty instance,
 * with or without a constructor, and calls {@code add}. Such an instance accepts elements only until it is first read.
 */
final class DecodedSet<E> extends AbstractSet<E> implements Serializable {

    private static final long serialVersionUID = 1L;

    // The keys of a map, which saves the object that a LinkedHashSet adds.
    private transient @Nullable Map<E, Boolean> elements;
    private transient boolean complete;

    @SuppressWarnings("unused") // Kryo calls it, and then add.
    private DecodedSet() {}

    DecodedSet(Map<E, Boolean> elements) {
        this.elements = elements;
        this.complete = true;
    }

    private Set<E> elements() {
        if (!complete) {
            complete = true;
        }
        return elements == null ? Collections.emptySet() : elements.keySet();
    }

    @Override
    public int size() {
        return elements().size();
    }

    @Override
    public boolean contains(@Nullable Object element) {
        return elements().contains(element);
    }

    @Override
    public Iterator<E> iterator() {
        return Collections.unmodifiableSet(elements()).iterator();
    }

    @Override
    public Spliterator<E> spliterator() {
        return elements().spliterator();
    }

    @Override
    public boolean add(E element) {
        if (complete) {
            throw unmodifiable();
        }
        if (elements == null) {
            elements = new LinkedHashMap<>();
        }
        return elements.put(element, true) == null;
    }

    @Override
    public boolean addAll(Collection<? extends E> others) {
        throw unmodifiable();
    }

    @Override
    public boolean remove(@Nullable Object element) {
        throw unmodifiable();
    }

    @Override
    public boolean removeAll(Collection<?> others) {
        throw unmodifiable();
    }

    @Override
    public boolean retainAll(Collection<?> others) {
        throw unmodifiable();
    }

    @Override
    public boolean removeIf(Predicate<? super E> filter) {
        throw unmodifiable();
    }

    @Override
    public void clear() {
        throw unmodifiable();
    }

    private static UnsupportedOperationException unmodifiable() {
        return new UnsupportedOperationException("the set is unmodifiable");
    }

    private Object writeReplace() {
        return new Serialized(List.copyOf(this));
    }

    private void readObject(ObjectInputStream in) throws InvalidObjectException {
        throw new InvalidObjectException("a set must be serialized as DecodedSet.Serialized");
    }

    /** The serialization proxy. Its name and component are stored data. */
    private record Serialized(List<?> elements) implements Serializable {

        private Object readResolve() throws InvalidObjectException {
            try {
                return Conversions.toSet(List.copyOf(elements));
            } catch (RuntimeException e) {
                throw new InvalidObjectException("invalid set: " + ConversionException.unwrap(e));
            }
        }
    }
}
