package dev.wirecord.explorer.input.text;

import java.util.Arrays;

/** A growable byte array. */
public final class ByteList {

    private byte[] bytes = new byte[64];
    private int size;

    public void add(int value) {
        if (size == bytes.length) {
            grow(1);
        }
        bytes[size++] = (byte) value;
    }

    public void add(byte[] from, int start, int count) {
        if (count > bytes.length - size) {
            grow(count);
        }
        System.arraycopy(from, start, bytes, size, count);
        size += count;
    }

    public void add(ByteList other) {
        add(other.bytes, 0, other.size);
    }

    private void grow(int count) {
        long wanted = Math.max(2L * bytes.length, (long) size + count);
        bytes = Arrays.copyOf(bytes, (int) Math.min(wanted, Integer.MAX_VALUE - 8));
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }
}
