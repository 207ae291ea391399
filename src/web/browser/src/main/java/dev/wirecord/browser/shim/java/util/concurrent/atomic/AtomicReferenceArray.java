package dev.wirecord.browser.shim.java.util.concurrent.atomic;

/** An array: a browser runs the explainer in one thread. */
public final class AtomicReferenceArray<E> {

    private final Object[] elements;

    public AtomicReferenceArray(int length) {
        elements = new Object[length];
    }

    public void set(int index, E element) {
        elements[index] = element;
    }

    @SuppressWarnings("unchecked") // only set puts elements in
    public E getAndSet(int index, E element) {
        E before = (E) elements[index];
        elements[index] = element;
        return before;
    }
}
