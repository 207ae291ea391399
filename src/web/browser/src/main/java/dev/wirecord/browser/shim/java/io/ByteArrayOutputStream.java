package dev.wirecord.browser.shim.java.io;

import java.io.OutputStream;
import java.util.Arrays;

/** As {@link java.io.ByteArrayOutputStream}; TeaVM's lacks {@link #writeBytes}. */
public class ByteArrayOutputStream extends OutputStream {

    protected byte[] buf;
    protected int count;

    public ByteArrayOutputStream() {
        this(32);
    }

    public ByteArrayOutputStream(int size) {
        buf = new byte[size];
    }

    @Override
    public void write(int value) {
        reserve(1);
        buf[count++] = (byte) value;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        reserve(length);
        System.arraycopy(bytes, offset, buf, count, length);
        count += length;
    }

    private void reserve(int length) {
        if (count + length > buf.length) {
            buf = Arrays.copyOf(buf, Math.max(count + length, 2 * buf.length));
        }
    }

    public void writeBytes(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(buf, count);
    }

    public int size() {
        return count;
    }

    public void reset() {
        count = 0;
    }

    @Override
    public void close() {}
}
