package dev.wirecord.io;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * What a gathering writer left where it is instead of copying it: each payload, and the place in the writer's buffer that
 * it belongs before. A position counts all bytes; an index counts those in the buffer.
 */
final class Payloads {

    private static final int FEWEST = 16;

    // Whatever the bytes are, Records are a view of them that is small, and makes a buffer when one is asked for.
    private Records[] views = {};
    private int[] indexes = {};
    private int count;
    // How many bytes the writer may still have, with those of its buffer: one subtraction for each payload.
    private int left = Output.MAX_CAPACITY;

    int count() {
        return count;
    }

    /** How many bytes all payloads have. */
    int bytes() {
        return Output.MAX_CAPACITY - left;
    }

    /** Keeps {@code payload}, which belongs before {@code index}. */
    void add(int index, Records payload) {
        int rest = left - payload.sizeInBytes();
        if (rest < index) {
            throw new InvalidValueException("message size exceeds the limit of " + Output.MAX_CAPACITY + " bytes");
        }
        if (count == views.length) {
            grow();
        }
        views[count] = payload;
        indexes[count++] = index;
        left = rest;
    }

    /** Apart from {@link #add}, which is inlined only while it is small. */
    private void grow() {
        int capacity = Math.max(FEWEST, 2 * count);
        views = Arrays.copyOf(views, capacity);
        indexes = Arrays.copyOf(indexes, capacity);
    }

    void clear() {
        // The payloads are somebody else's memory, which a writer that is used again should not keep alive.
        Arrays.fill(views, 0, count, null);
        count = 0;
        left = Output.MAX_CAPACITY;
    }

    /** Forgets what lies behind {@code position}, and returns the index that is left as the buffer's end. */
    int truncate(int position) {
        while (count > 0 && indexes[count - 1] + bytes() > position) {
            int last = count - 1;
            left += views[last].sizeInBytes();
            int start = indexes[last] + bytes();
            if (start < position) {
                views[last] = views[last].slice(0, position - start);
                left -= position - start;
                break;
            }
            views[last] = null;
            count = last;
        }
        return position - bytes();
    }

    /** The index of {@code length} bytes that were written to the buffer, one behind the other. */
    int index(int position, int length) {
        int before = 0;
        for (int i = 0; i < count && indexes[i] + before < position + length; i++) {
            before += views[i].sizeInBytes();
            int payloadEnd = indexes[i] + before;
            if (payloadEnd > position) {
                throw new IndexOutOfBoundsException(position);
            }
        }
        return position - before;
    }

    /** How many bytes the payloads have that belong at {@code index} or behind it. */
    int bytesFrom(int index) {
        int sum = 0;
        for (int i = count - 1; i >= 0 && indexes[i] >= index; i--) {
            sum += views[i].sizeInBytes();
        }
        return sum;
    }

    /** Moves the payloads that belong at {@code index} or behind it, because the buffer's bytes have moved. */
    void shift(int index, int by) {
        for (int i = count - 1; i >= 0 && indexes[i] >= index; i--) {
            indexes[i] += by;
        }
    }

    /** Returns where ascending indexes are in the result of {@link #join}, if it starts at the first of them. */
    int[] offsets(int[] bounds) {
        int[] offsets = new int[bounds.length];
        int next = firstAfter(bounds[0]);
        int bytes = 0;
        for (int i = 0; i < bounds.length; i++) {
            for (; next < count && indexes[next] <= bounds[i]; next++) {
                bytes += views[next].sizeInBytes();
            }
            offsets[i] = bounds[i] - bounds[0] + bytes;
        }
        return offsets;
    }

    /** Copies the end of the buffer, from {@code start} to {@code end}, together with the payloads in it. */
    byte[] join(byte[] buffer, int start, int end) {
        ByteBuffer joined = ByteBuffer.allocate(end - start + bytesFrom(start + 1));
        int from = start;
        for (int i = firstAfter(start); i < count; i++) {
            joined.put(buffer, from, indexes[i] - from).put(views[i].buffer());
            from = indexes[i];
        }
        return joined.put(buffer, from, end - from).array();
    }

    /** Moves payloads along with their elements, which were between {@code bounds} and are now in {@code order}. */
    void reorder(int[] bounds, int[] order) {
        int first = firstAfter(bounds[0]);
        Records[] movedViews = new Records[count - first];
        int[] movedIndexes = new int[count - first];
        int moved = 0;
        int at = bounds[0];
        for (int element : order) {
            for (int i = firstAfter(bounds[element]); i < count && indexes[i] <= bounds[element + 1]; i++) {
                movedViews[moved] = views[i];
                movedIndexes[moved++] = indexes[i] - bounds[element] + at;
            }
            at += bounds[element + 1] - bounds[element];
        }
        System.arraycopy(movedViews, 0, views, first, moved);
        System.arraycopy(movedIndexes, 0, indexes, first, moved);
    }

    /** Returns the number of the first payload whose index is greater. A payload follows its length, in the same element. */
    private int firstAfter(int index) {
        int low = 0;
        for (int high = count; low < high; ) {
            int middle = (low + high) >>> 1;
            if (indexes[middle] > index) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The bytes of the buffer up to {@code end}, and the payloads between them; nothing is copied. */
    ByteBuffer[] between(byte[] buffer, int end) {
        ByteBuffer copied = ByteBuffer.wrap(buffer).asReadOnlyBuffer();
        ByteBuffer[] parts = new ByteBuffer[2 * count + 1];
        int size = 0;
        int from = 0;
        for (int i = 0; i <= count; i++) {
            int to = i < count ? indexes[i] : end;
            if (to > from) {
                parts[size++] = copied.slice(from, to - from);
            }
            if (i < count) {
                parts[size++] = views[i].buffer();
            }
            from = to;
        }
        return size == parts.length ? parts : Arrays.copyOf(parts, size);
    }
}
