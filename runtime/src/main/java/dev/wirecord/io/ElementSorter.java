package dev.wirecord.io;

import dev.wirecord.error.InvalidValueException;
import java.util.Arrays;

/** Sorts the encoded elements of an array in the output buffer by their unsigned bytes. */
final class ElementSorter {

    private static final int MAX_INSERTION_SORT = 32;

    private final byte[] bytes;
    private final int[] bounds;

    /** The first eight bytes of each element, with the sign flipped. They decide most comparisons. */
    private final long[] prefixes;

    /** The element numbers. */
    private final int[] order;

    private ElementSorter(byte[] bytes, int[] bounds) {
        this.bytes = bytes;
        this.bounds = bounds;
        this.prefixes = new long[bounds.length - 1];
        this.order = new int[bounds.length - 1];
        for (int i = 0; i < order.length; i++) {
            prefixes[i] = prefix(bytes, bounds[i], bounds[i + 1]) ^ Long.MIN_VALUE;
            order[i] = i;
        }
    }

    private static long prefix(byte[] bytes, int from, int to) {
        if (to - from >= Long.BYTES) {
            return BigEndian.getLong(bytes, from);
        }
        long prefix = 0;
        for (int at = from; at < to; at++) {
            prefix |= (bytes[at] & 0xffL) << ((Long.BYTES - 1 - (at - from)) * Byte.SIZE);
        }
        return prefix;
    }

    /** Sorts as {@link ArrayWriter#sortDistinct} describes. */
    static void sort(Output out, int start, int[] bounds) {
        int count = bounds.length - 1;
        if (count < 2) {
            return;
        }
        if (out.emptyElements > 0) {
            // Sorting can move such an array behind the bytes that make it readable.
            throw out.tooManyEmptyElements();
        }
        int first = bounds[0];
        int end = bounds[count];
        Payloads payloads = out.payloads != null && out.payloads.bytesFrom(first) > 0 ? out.payloads : null;
        ElementSorter sorter = payloads == null
                ? new ElementSorter(out.buffer, bounds)
                : new ElementSorter(payloads.join(out.buffer, first, end), payloads.offsets(bounds));
        if (!sorter.sort(0, count)) {
            throw duplicate(out, start, end);
        }
        byte[] unsorted = Arrays.copyOfRange(out.buffer, first, end);
        int at = first;
        for (int element : sorter.order) {
            int length = bounds[element + 1] - bounds[element];
            System.arraycopy(unsorted, bounds[element] - first, out.buffer, at, length);
            at += length;
        }
        if (payloads != null) {
            payloads.reorder(bounds, sorter.order);
        }
    }

    /** Sorts a range of the order, and returns false if two elements are equal. The JDK would need boxed numbers. */
    private boolean sort(int from, int to) {
        if (to - from <= MAX_INSERTION_SORT) {
            return insertionSort(from, to);
        }
        int middle = (from + to) >>> 1;
        return sort(from, middle) && sort(middle, to) && merge(from, middle, to);
    }

    private boolean insertionSort(int from, int to) {
        for (int next = from + 1; next < to; next++) {
            int element = order[next];
            int at = next;
            for (; at > from; at--) {
                int sign = compare(order[at - 1], element);
                if (sign == 0) {
                    return false;
                }
                if (sign < 0) {
                    break;
                }
                order[at] = order[at - 1];
            }
            order[at] = element;
        }
        return true;
    }

    private boolean merge(int from, int middle, int to) {
        int[] lower = Arrays.copyOfRange(order, from, middle);
        for (int left = 0, right = middle, at = from; left < lower.length; at++) {
            int sign = right == to ? -1 : compare(lower[left], order[right]);
            if (sign == 0) {
                return false;
            }
            order[at] = sign < 0 ? lower[left++] : order[right++];
        }
        return true;
    }

    private int compare(int one, int other) {
        if (prefixes[one] != prefixes[other]) {
            return prefixes[one] < prefixes[other] ? -1 : 1;
        }
        return Arrays.compareUnsigned(bytes, bounds[one], bounds[one + 1], bytes, bounds[other], bounds[other + 1]);
    }

    private static RuntimeException duplicate(Output out, int start, int end) {
        if (out.looksForNulls()) {
            // After a failure, the last written byte identifies the field, so the array must look unwritten again.
            out.requireRoom(end, 1);
            Arrays.fill(out.buffer, start, end, out.buffer[end]);
        }
        return InvalidValueException.of("duplicate: two elements have the same bytes in this version");
    }
}
