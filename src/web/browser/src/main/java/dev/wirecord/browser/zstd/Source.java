package dev.wirecord.browser.zstd;

import java.io.IOException;

/** A stretch of compressed bytes, read from its beginning: numbers of whole bytes, and bits, the lowest first. */
final class Source {

    final byte[] bytes;
    final int end;
    private int at;
    private int bit;

    Source(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.at = from;
        this.end = end;
    }

    int left() {
        return end - at;
    }

    int next() throws IOException {
        return take(1).number(1);
    }

    /** Whether the next four bytes are those of a number but for its lowest bits, as far as they are there. */
    boolean isBeginOf(int number, int lowest) {
        for (int i = 0; i < Math.min(Integer.BYTES, left()); i++) {
            int difference = (bytes[at + i] ^ (number >> (8 * i))) & 0xff;
            if ((i == 0 ? (difference & ~lowest) : difference) != 0) {
                return false;
            }
        }
        return true;
    }

    /** The next bytes, as a stretch of their own. */
    Source take(int length) throws IOException {
        if (length < 0 || length > left()) {
            throw ZstdErrors.corrupt();
        }
        at += length;
        return new Source(bytes, at - length, at);
    }

    /** A number in so many bytes, eight at most, the lowest first. */
    long longNumber(int size) throws IOException {
        long value = 0;
        Source taken = take(size);
        for (int i = 0; i < size; i++) {
            value |= (taken.bytes[taken.at + i] & 0xffL) << (8 * i);
        }
        return value;
    }

    int number(int size) throws IOException {
        return (int) longNumber(size);
    }

    /** Bits within bytes; {@link #skipToByte} has to follow. */
    int bits(int count) throws IOException {
        int value = 0;
        for (int i = 0; i < count; i++) {
            if (at >= end) {
                throw ZstdErrors.corrupt();
            }
            value |= (bytes[at] >> bit & 1) << i;
            move(1);
        }
        return value;
    }

    /** Moves on by bits, or back by a negative number of them. */
    void move(int bits) {
        int moved = bit + bits;
        at += moved >> 3;
        bit = moved & 7;
    }

    void skipToByte() {
        move(-bit & 7);
    }

    int position() {
        return at;
    }
}
