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
            int start = indexes[i] + before;
            before += views[i].sizeInBytes();
            if (start > position || start + views[i].sizeInBytes() > position) {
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
