package dev.wirecord.browser.shim.java.util.zip;

import java.io.EOFException;

/** A canonical Huffman code, given by the lengths of its words. */
final class HuffmanCode {

    static final int LONGEST = 15;

    private final int[] counts = new int[LONGEST + 1];
    private final int[] symbols;
    private final int unused;

    HuffmanCode(byte[] lengths, int from, int count) {
        symbols = new int[count];
        for (int i = 0; i < count; i++) {
            counts[lengths[from + i]]++;
        }
        int[] next = new int[LONGEST + 2];
        int free = 1;
        int before = counts[0];
        counts[0] = 0;
        for (int length = 1; length <= LONGEST; length++) {
            next[length + 1] = next[length] + counts[length];
            free = free < 0 ? free : 2 * free - counts[length];
        }
        unused = before == count ? 0 : free;
        for (int i = 0; i < count; i++) {
            if (lengths[from + i] != 0) {
                symbols[next[lengths[from + i]]++] = i;
            }
        }
    }

    /** Whether there are more words than fit, or, where it matters, fewer. */
    boolean isWrong(boolean mayBeOne) {
        int words = 0;
        for (int length = 2; length <= LONGEST; length++) {
            words += counts[length];
        }
        return unused < 0 || (unused > 0 && !(mayBeOne && words == 0));
    }

    /** The symbol of the next word; -1 when there is no such word. */
    int read(BitInput in) throws EOFException {
        int code = 0;
        int first = 0;
        int index = 0;
        for (int length = 1; length <= LONGEST; length++) {
            code |= in.bits(1);
            int count = counts[length];
            if (code - count < first) {
                return symbols[index + code - first];
            }
            index += count;
            first = (first + count) << 1;
            code <<= 1;
        }
        return -1;
    }
}
