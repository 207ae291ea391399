package dev.wirecord.browser.shim.dev.wirecord.io;

/** Numbers in network byte order within a byte array, a byte at a time: a browser has no views of byte arrays. */
public final class BigEndian {

    private BigEndian() {}

    public static short getShort(byte[] bytes, int index) {
        return (short) (bytes[index] << 8 | (bytes[index + 1] & 0xff));
    }

    public static int getInt(byte[] bytes, int index) {
        return getShort(bytes, index) << 16 | (getShort(bytes, index + 2) & 0xffff);
    }

    public static long getLong(byte[] bytes, int index) {
        return (long) getInt(bytes, index) << 32 | (getInt(bytes, index + 4) & 0xffffffffL);
    }

    public static void putShort(byte[] bytes, int index, short value) {
        bytes[index] = (byte) (value >> 8);
        bytes[index + 1] = (byte) value;
    }

    public static void putInt(byte[] bytes, int index, int value) {
        putShort(bytes, index, (short) (value >> 16));
        putShort(bytes, index + 2, (short) value);
    }

    public static void putLong(byte[] bytes, int index, long value) {
        putInt(bytes, index, (int) (value >> 32));
        putInt(bytes, index + 4, (int) value);
    }
}
