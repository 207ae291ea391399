package dev.wirecord.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.error.InvalidValueException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The replacements for byte ranges of one frame, and the frame that results from them. Ranges must not overlap. */
public final class Splices {

    // The ints of one splice: the replaced range of the frame, and the range of its replacement in `bytes`.
    private static final int START = 0;
    private static final int END = 1;
    private static final int OFFSET = 2;
    private static final int LENGTH = 3;
    private static final int STRIDE = 4;

    private static final int MAX_VARINT_SIZE = 5;
    private static final int[] NO_SPLICES = {};
    private static final byte[] NO_BYTES = {};

    /** Sorted by start. */
    private int[] splices = NO_SPLICES;

    private int size;
    private byte[] bytes = NO_BYTES;
    private int used;

    public boolean isEmpty() {
        return size == 0;
    }

    /**
     * Replaces a string value, including its length.
     *
     * @throws InvalidValueException if the string is too long for the protocol
     */
    public void replaceString(int start, int end, FieldPlan field, String text) {
        byte[] utf8 = text.getBytes(UTF_8);
        if (utf8.length > Short.MAX_VALUE) {
            throw new InvalidValueException("the replacement for " + field.path() + " must be at most "
                    + Short.MAX_VALUE + " bytes, but was " + utf8.length);
        }
        int offset = reserve(MAX_VARINT_SIZE + utf8.length);
        if (field.isCompact) {
            putVarint(utf8.length + 1);
        } else {
            putInt(utf8.length, Short.BYTES);
        }
        System.arraycopy(utf8, 0, bytes, used, utf8.length);
        used += utf8.length;
        add(start, end, offset);
    }

    /** Replaces the element count of an array or the length of a bytes value. */
    public void replaceLength(int start, int end, FieldPlan field, int length) {
        if (field.isCompact) {
            replaceVarint(start, end, length + 1);
        } else {
            replaceInt(start, end, length);
        }
    }

    /** Replaces a big-endian integer of up to four bytes. */
    public void replaceInt(int start, int end, int value) {
        int offset = reserve(end - start);
        putInt(value, end - start);
        add(start, end, offset);
    }

    private void replaceVarint(int start, int end, int value) {
        int offset = reserve(MAX_VARINT_SIZE);
        putVarint(value);
        add(start, end, offset);
    }

    /** Corrects the size of the tagged field that was walked last, whose value has the given range. */
    public void resizeTaggedField(int valueStart, int valueEnd) {
        int size = valueEnd - valueStart;
        int growth = growthFrom(valueStart);
        if (growth != 0) {
            int sizeBytes = (Integer.SIZE + 6 - Integer.numberOfLeadingZeros(size | 1)) / 7;
            replaceVarint(valueStart - sizeBytes, valueStart, size + growth);
        }
    }

    /** Removes the range that was walked last, and discards the replacements within it. */
    public void remove(int start, int end) {
        size = indexOf(start);
        add(start, end, used);
    }

    /** Returns by how many bytes the frame has grown from a position on. */
    public int growthFrom(int position) {
        int growth = 0;
        for (int i = indexOf(position); i < size; i += STRIDE) {
            growth += splices[i + LENGTH] - (splices[i + END] - splices[i + START]);
        }
        return growth;
    }

    /** Returns the new frame in one buffer. */
    public ByteBuffer copy(FrameCursor in) {
        return assemble(in, Integer.MAX_VALUE)[0];
    }

    /**
     * Returns the new frame for a gathering write. If the walk saw a long payload, long unchanged ranges stay views of
     * the frame.
     */
    public ByteBuffer[] gather(FrameCursor in) {
        return isEmpty()
                ? new ByteBuffer[] {in.view(0, in.limit())}
                : assemble(in, in.hasLongPayload() ? FrameCursor.LONG_PAYLOAD : Integer.MAX_VALUE);
    }

    private ByteBuffer[] assemble(FrameCursor in, int minViewSize) {
        int frameSize = in.limit();
        replaceInt(0, Integer.BYTES, Math.addExact(frameSize - Integer.BYTES, growthFrom(0)));
        // An empty splice at the end makes the last unchanged range like the others.
        add(frameSize, frameSize, used);
        int copied = 0;
        int views = 0;
        for (int i = 0, from = 0; i < size; from = splices[i + END], i += STRIDE) {
            int unchanged = splices[i + START] - from;
            copied += splices[i + LENGTH] + (unchanged < minViewSize ? unchanged : 0);
            views += unchanged < minViewSize ? 0 : 1;
        }
        byte[] out = new byte[copied];
        ByteBuffer[] parts = new ByteBuffer[2 * views + 1];
        int partCount = 0;
        int partStart = 0;
        int at = 0;
        for (int i = 0, from = 0; i < size; from = splices[i + END], i += STRIDE) {
            int unchanged = splices[i + START] - from;
            if (unchanged < minViewSize) {
                in.copy(from, out, at, unchanged);
                at += unchanged;
            } else {
                partCount = addPart(parts, partCount, out, partStart, at);
                parts[partCount++] = in.view(from, unchanged);
                partStart = at;
            }
            System.arraycopy(bytes, splices[i + OFFSET], out, at, splices[i + LENGTH]);
            at += splices[i + LENGTH];
        }
        partCount = addPart(parts, partCount, out, partStart, at);
        return partCount == parts.length ? parts : Arrays.copyOf(parts, partCount);
    }

    private static int addPart(ByteBuffer[] parts, int count, byte[] out, int start, int end) {
        if (end == start) {
            return count;
        }
        parts[count] = ByteBuffer.wrap(out).slice(start, end - start);
        return count + 1;
    }

    /** Finds the first splice from a position on. It searches backwards, because a walk asks about what it just passed. */
    private int indexOf(int position) {
        int index = size;
        while (index > 0 && splices[index - STRIDE + START] >= position) {
            index -= STRIDE;
        }
        return index;
    }

    /** Adds a splice whose replacement is what was put since {@code offset}. */
    private void add(int start, int end, int offset) {
        if (size == splices.length) {
            splices = Arrays.copyOf(splices, Math.max(16 * STRIDE, 2 * size));
        }
        int index = indexOf(start);
        if (index < size) {
            System.arraycopy(splices, index, splices, index + STRIDE, size - index);
        }
        splices[index + START] = start;
        splices[index + END] = end;
        splices[index + OFFSET] = offset;
        splices[index + LENGTH] = used - offset;
        size += STRIDE;
    }

    private int reserve(int length) {
        if (length > bytes.length - used) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(used, length + 512), 2 * bytes.length));
        }
        return used;
    }

    private void putInt(int value, int width) {
        for (int shift = Byte.SIZE * (width - 1); shift >= 0; shift -= Byte.SIZE) {
            bytes[used++] = (byte) (value >> shift);
        }
    }

    private void putVarint(int value) {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            bytes[used++] = (byte) (rest | 0x80);
        }
        bytes[used++] = (byte) rest;
    }
}
