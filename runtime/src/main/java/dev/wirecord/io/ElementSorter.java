package dev.wirecord.io;

import dev.wirecord.error.InvalidValueException;
import java.util.Arrays;

/** Sorts the encoded elements of an array in the output buffer by their unsigned bytes. */
final class ElementSorter {

    private ElementSorter() {}

    /** Sorts as {@link ArrayWriter#sortDistinct} describes. */
    static void sort(Output out, int start, int[] bounds) {
        int count = bounds.length - 1;
        if (count < 2) {
            return;
        }
        Payloads payloads = out.payloads != null && out.payloads.bytesFrom(bounds[0]) > 0 ? out.payloads : null;
        int[] keyBounds = payloads == null ? bounds : payloads.offsets(bounds);
        byte[] keys = payloads == null ? out.buffer : payloads.join(out.buffer, bounds[0], bounds[count]);
        int[] order = new int[count];
        Arrays.setAll(order, i -> i);
        if (!mergeSort(order, new int[count], 0, count, keys, keyBounds)) {
            throw duplicate(out, start, bounds[count]);
        }
        byte[] unsorted = Arrays.copyOfRange(out.buffer, bounds[0], bounds[count]);
        int at = bounds[0];
        for (int element : order) {
            int length = bounds[element + 1] - bounds[element];
            System.arraycopy(unsorted, bounds[element] - bounds[0], out.buffer, at, length);
            at += length;
        }
        if (payloads != null) {
            payloads.reorder(bounds, order);
        }
    }

    /** Sorts element numbers without boxing them, and returns false if two elements are equal. */
    private static boolean mergeSort(int[] order, int[] scratch, int from, int to, byte[] keys, int[] bounds) {
        if (to - from < 2) {
            return true;
        }
        int middle = (from + to) >>> 1;
        if (!mergeSort(order, scratch, from, middle, keys, bounds)
                || !mergeSort(order, scratch, middle, to, keys, bounds)) {
            return false;
        }
        System.arraycopy(order, from, scratch, from, middle - from);
        for (int left = from, right = middle, at = from; left < middle; at++) {
            int sign = right == to ? -1 : compare(keys, bounds, scratch[left], order[right]);
            if (sign == 0) {
                return false;
            }
            order[at] = sign < 0 ? scratch[left++] : order[right++];
        }
        return true;
    }

    private static int compare(byte[] keys, int[] bounds, int one, int other) {
        return Arrays.compareUnsigned(keys, bounds[one], bounds[one + 1], keys, bounds[other], bounds[other + 1]);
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
