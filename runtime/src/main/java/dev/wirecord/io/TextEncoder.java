package dev.wirecord.io;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Encodes long strings directly into a buffer, without the temporary arrays of {@link String#getBytes}.
 *
 * <p>The JDK's vectorized encoder takes ASCII. Its loop for other text branches on the length of each character, which the
 * processor mispredicts at every space or accent, so characters of one and two bytes come from a table instead.
 */
final class TextEncoder {

    /** The length from which this is worth creating, even for a writer that is used once. */
    static final int MIN_CHARS = 1024;

    /** The same for text that is probably not ASCII. From this length on, a compact length takes two bytes. */
    static final int MIN_NON_ASCII_CHARS = 128;

    private static final int MAX_BYTES_PER_CHAR = 3;
    private static final int THREE_BYTES_FROM = 0x800;

    /** For each char of one or two bytes: those bytes in the low half, and their number in the high one. */
    private static final int[] ENCODED = new int[THREE_BYTES_FROM];

    static {
        for (int c = 0; c < ENCODED.length; c++) {
            ENCODED[c] = c < 0x80 ? 1 << 16 | c : 2 << 16 | 0x80c0 | (c & 0x3f) << 8 | c >> 6;
        }
    }

    private final CharsetEncoder ascii = StandardCharsets.US_ASCII.newEncoder();
    private final CharBuffer chunk = CharBuffer.allocate(MIN_CHARS);

    /**
     * Writes UTF-8 from {@code start}, and may overwrite a few bytes after it.
     *
     * @return the number of bytes, or -1 if they may exceed the array, exceed Kafka's limit, or the string has an unpaired
     *     surrogate
     */
    int put(String value, byte[] bytes, int start) {
        if (value.length() > Math.min(bytes.length - start, Output.MAX_STRING_BYTES)) {
            return -1;
        }
        ByteBuffer out = ByteBuffer.wrap(bytes);
        char[] chars = chunk.array();
        int at = start;
        for (int from = 0; from < value.length(); ) {
            int count = Math.min(value.length() - from, chars.length);
            value.getChars(from, from + count, chars, 0);
            ascii.reset().encode(chunk.clear().limit(count), out.position(at), false);
            at = out.position();
            if (chunk.hasRemaining()) {
                int first = chunk.position();
                count = Math.min(count, first + (bytes.length - at) / MAX_BYTES_PER_CHAR);
                // A surrogate pair must not be split between chunks.
                if (count > first && Character.isHighSurrogate(chars[count - 1])) {
                    count--;
                }
                at = count == 0 ? -1 : putAny(chars, first, count, bytes, at);
                if (at < 0) {
                    return -1;
                }
            }
            from += count;
        }
        return at - start <= Output.MAX_STRING_BYTES ? at - start : -1;
    }

    /** Puts chars for which there is room, and returns the index after them, or -1 for an unpaired surrogate. */
    private static int putAny(char[] chars, int from, int to, byte[] bytes, int start) {
        int at = start;
        int i = from;
        while (i < to) {
            char c = chars[i];
            int bits = c < THREE_BYTES_FROM && to - i >= 4
                    ? c | chars[i + 1] | chars[i + 2] | chars[i + 3]
                    : THREE_BYTES_FROM;
            if (bits < 0x80) {
                BigEndian.putInt(bytes, at, c << 24 | chars[i + 1] << 16 | chars[i + 2] << 8 | chars[i + 3]);
                at += 4;
                i += 4;
            } else if (bits < THREE_BYTES_FROM) {
                at = putFour(
                        encoded(c), encoded(chars[i + 1]), encoded(chars[i + 2]), encoded(chars[i + 3]), bytes, at);
                i += 4;
            } else if (!Character.isSurrogate(c)) {
                do {
                    at = Utf8Encoder.putChar(bytes, at, chars[i++]);
                } while (i < to && chars[i] >= THREE_BYTES_FROM && chars[i] < Character.MIN_SURROGATE);
            } else if (to - i >= 2 && Character.isSurrogatePair(c, chars[i + 1])) {
                Utf8Encoder.putSupplementary(bytes, at, Character.toCodePoint(c, chars[i + 1]));
                at += 4;
                i += 2;
            } else {
                return -1;
            }
        }
        return at;
    }

    private static int encoded(char c) {
        // The mask spares the bounds check.
        return ENCODED[c & (THREE_BYTES_FROM - 1)];
    }

    /** Puts four entries of the table with one store. */
    private static int putFour(int a, int b, int c, int d, byte[] bytes, int at) {
        int second = a >>> 16;
        int third = second + (b >>> 16);
        int fourth = third + (c >>> 16);
        long word = (a & 0xffffL)
                | (b & 0xffffL) << (second * 8)
                | (c & 0xffffL) << (third * 8)
                | (d & 0xffffL) << (fourth * 8);
        BigEndian.putLong(bytes, at, Long.reverseBytes(word));
        return at + fourth + (d >>> 16);
    }
}
