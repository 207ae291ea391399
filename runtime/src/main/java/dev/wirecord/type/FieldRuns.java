package dev.wirecord.type;

import dev.wirecord.io.Input;
import dev.wirecord.io.Varints;
import java.util.Arrays;

/** Records the runs of adjacent unknown fields in a detached input, so that each run takes one copy. */
final class FieldRuns {

    private final byte[] source;

    /** The start and the end of each run. */
    private int[] bounds = new int[4];

    private int length;
    private int count;
    private int totalSize;

    FieldRuns(byte[] source) {
        this.source = source;
    }

    /** Skips the data of a field, and adds the field with its tag and size. */
    void add(Input in, int tag, int endIndex) {
        int offset = in.offset();
        in.skipToIndex(endIndex);
        int size = in.offset() - offset;
        // A strict input has no padded varints.
        int start = endIndex - size - Varints.sizeOf(size) - Varints.sizeOf(tag);
        if (length == 0 || bounds[length - 1] != start) {
            if (length == bounds.length) {
                bounds = Arrays.copyOf(bounds, 2 * length);
            }
            bounds[length] = start;
            length += 2;
        }
        bounds[length - 1] = endIndex;
        count++;
        totalSize += endIndex - start;
    }

    EncodedFields copy() {
        byte[] bytes = new byte[totalSize];
        for (int i = 0, at = 0; i < length; i += 2) {
            int size = bounds[i + 1] - bounds[i];
            System.arraycopy(source, bounds[i], bytes, at, size);
            at += size;
        }
        return new EncodedFields(bytes, count);
    }
}
