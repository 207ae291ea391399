package dev.wirecord.explorer.input.text;

import dev.wirecord.io.BigEndian;

/** Checks the size prefixes to determine whether bytes consist only of complete frames. */
public final class WholeFrames {

    private WholeFrames() {}

    /** Whether frames fill the bytes to their end. */
    public static boolean fill(byte[] bytes) {
        return fill(bytes, 0);
    }

    /** Whether frames fill the bytes from an index on. */
    public static boolean fill(byte[] bytes, int from) {
        int at = from;
        while (at <= bytes.length - 2 * Integer.BYTES) {
            int size = BigEndian.getInt(bytes, at);
            if (size < Integer.BYTES || size > bytes.length - at - Integer.BYTES) {
                return false;
            }
            at += Integer.BYTES + size;
        }
        return at > from && at == bytes.length;
    }
}
