package dev.wirecord.browser.shim.java.util.zip;

import java.io.EOFException;

/** Reads bits of bytes, the lowest first, as deflate has them. */
final class BitInput {

    private final byte[] bytes;
    private int at;
    private int bits;
    private int count;

    BitInput(byte[] bytes) {
        this.bytes = bytes;
    }

    byte[] bytes() {
        return bytes;
    }

    /** Where the next byte is; no bits of the one before it may be left. */
    int position() {
        return at;
    }

    int left() {
        return bytes.length - at;
    }

    /** A byte outside of deflated data, of whose end the JDK says nothing. */
    int headerByte() throws EOFException {
        if (at == bytes.length) {
            throw new EOFException();
        }
        return bytes[at++] & 0xff;
    }

    int bits(int needed) throws EOFException {
        while (count < needed) {
            if (at == bytes.length) {
                throw new EOFException("Unexpected end of ZLIB input stream");
            }
            bits |= (bytes[at++] & 0xff) << count;
            count += 8;
        }
        int value = bits & (1 << needed) - 1;
        bits >>>= needed;
        count -= needed;
        return value;
    }

    /** Leaves out the bits up to the next byte; {@link #bits} never takes a byte too many. */
    void skipToByte() {
        bits = 0;
        count = 0;
    }
}
