package dev.wirecord.record;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;

/** Goes from batch to batch by their lengths. */
final class BatchWalk {

    private static final int LARGEST_SIZE = Integer.MAX_VALUE - 8;

    private final byte[] bytes;

    /** The buffer that is read in place, or null if the batches are in {@link #bytes}. */
    private final ByteBuffer source;

    private final int start;
    private final int end;
    private final int before;
    private final FieldBudget budget;
    private int at;
    private int size;

    BatchWalk(byte[] bytes, int start, int length, DecompressionLimits limits) {
        this(bytes, start, length, limits, 0);
    }

    /** @param before how many bytes the records have before these */
    BatchWalk(byte[] bytes, int start, int length, DecompressionLimits limits, int before) {
        this.bytes = bytes;
        this.source = null;
        this.start = start;
        this.end = start + length;
        this.before = before;
        this.budget = new FieldBudget(limits, length);
        this.at = start;
    }

    BatchWalk(ByteBuffer source, DecompressionLimits limits) {
        this.bytes = null;
        this.source = source;
        this.start = 0;
        this.end = source.limit();
        this.before = 0;
        this.budget = new FieldBudget(limits, end);
    }

    /** The first byte of the batch that is next, counted from the beginning of the records. */
    int position() {
        return before + at - start;
    }

    /** Whether a whole batch is next. What there is of a partial one is looked at as well. */
    boolean find() {
        int left = end - at;
        if (left < BatchHeader.PREFIX_SIZE) {
            return false;
        }
        long claimed = (long) BatchHeader.PREFIX_SIZE + length();
        if (claimed < BatchHeader.smallestSize(0) || claimed > LARGEST_SIZE) {
            throw corrupt("invalid batch length " + (claimed - BatchHeader.PREFIX_SIZE));
        }
        if (left < BatchHeader.SIZE_UP_TO_MAGIC) {
            return false;
        }
        requireFormat((int) claimed);
        size = (int) claimed;
        return size <= left;
    }

    private void requireFormat(int claimed) {
        int magic = magic();
        int smallest = BatchHeader.smallestSize(magic);
        if (smallest == 0) {
            throw corrupt("magic must be from 0 to 2, but was " + magic);
        }
        if (claimed < smallest) {
            throw corrupt(
                    "a batch of magic " + magic + " must have at least " + smallest + " bytes, but had " + claimed);
        }
    }

    /** The size that the batch at which {@link #find} looked says it has. */
    int size() {
        return size;
    }

    /** The batch that {@link #find} found. */
    RecordBatch batch() {
        if (bytes == null) {
            return BufferBatch.of(source.slice(at, size), position(), budget);
        }
        return magic() < 2
                ? new LegacyBatch(bytes, at, size, position(), budget)
                : new DefaultBatch(bytes, at, size, position(), budget);
    }

    /** Moves past the batch that {@link #find} found. */
    void advance() {
        at += size;
    }

    private int length() {
        int index = at + BatchHeader.LENGTH;
        return bytes != null ? BigEndian.getInt(bytes, index) : source.getInt(index);
    }

    private int magic() {
        int index = at + BatchHeader.MAGIC;
        return bytes != null ? bytes[index] : source.get(index);
    }

    private CorruptBatchException corrupt(String reason) {
        long baseOffset = bytes != null ? BigEndian.getLong(bytes, at) : source.getLong(at);
        return new CorruptBatchException(reason, position(), baseOffset, -1);
    }
}
