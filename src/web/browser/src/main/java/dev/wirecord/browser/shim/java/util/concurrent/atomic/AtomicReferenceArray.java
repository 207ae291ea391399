package dev.wirecord.browser.shim.java.util.concurrent.atomic;

/** An array: a browser runs the explainer in one thread. */
public final class AtomicReferenceArray<E> {

    private final Object[] elements;

    public AtomicReferenceArray(int length) {
        elements = new Object[length];
    }

    @SuppressWarnings("unchecked") // every stored element is an E
    public E get(int index) {
        return (E) elements[index];
    }

    public void lazySet(int index, E element) {
        elements[index] = element;
    }

    public E getAndSet(int index, E element) {
        E before = get(index);
        elements[index] = element;
        return before;
    }
}
