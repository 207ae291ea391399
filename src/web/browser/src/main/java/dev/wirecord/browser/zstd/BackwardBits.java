package dev.wirecord.browser.zstd;

import java.io.IOException;

/** Bits that are read from the end of their bytes to the beginning. Before the first one there are zeros. */
final class BackwardBits {

    private final byte[] bytes;
    private final int start;

    /** How many bits are left; negative when more were read than there are. */
    private int left;

    BackwardBits(Source source) throws IOException {
        this.bytes = source.bytes;
        this.start = source.position();
        int last = source.left() == 0 ? 0 : bytes[source.end - 1] & 0xff;
        if (last == 0) {
            throw ZstdErrors.corrupt();
        }
        // The highest one is a mark, and no bit of what is read.
        this.left = 8 * source.left() - 8 + log2(last);
    }

    static int log2(int value) {
        return 31 - Integer.numberOfLeadingZeros(value);
    }

    int left() {
        return left;
    }

    void skip(int count) {
        left -= count;
    }

    int read(int count) {
        left -= count;
        return at(left, count);
    }

    /** The next bits, which remain. */
    int peek(int count) {
        return at(left - count, count);
    }

    private int at(int from, int count) {
        int value = 0;
        int have = from < 0 ? -from : 0;
        while (have < count) {
            int bit = from + have;
            int taken = Math.min(count - have, 8 - (bit & 7));
            value |= ((bytes[start + (bit >> 3)] & 0xff) >> (bit & 7) & (1 << taken) - 1) << have;
            have += taken;
        }
        return value;
    }
}
