package dev.wirecord.io;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Decodes long strings. The JDK is vectorized for ASCII only, and takes one byte at a time after the first other character.
 * So the start of a text decides who decodes it.
 */
final class TextDecoder {

    /** The length from which this is faster than the loop in {@link Utf8Decoder}, and the number of bytes sampled. */
    static final int MIN_BYTES = 128;

    private static final long HIGH_BITS = 0x8080808080808080L;

    private TextDecoder() {}

    /** Returns the text, or null if it may be malformed or if {@link Utf8Decoder} is faster for it. */
    static @Nullable String decode(byte[] bytes, int offset, int length) {
        long bits = 0;
        for (int i = 0; i < MIN_BYTES; i += Long.BYTES) {
            bits |= BigEndian.getLong(bytes, offset + i);
        }
        return (bits & HIGH_BITS) == 0 ? decodeWithJdk(bytes, offset, length) : decodeNonAscii(bytes, offset, length);
    }

    private static @Nullable String decodeNonAscii(byte[] bytes, int offset, int length) {
        int nonAscii = 0;
        long leadBits = 0;
        for (int at = offset; at < offset + MIN_BYTES; at += Long.BYTES) {
            long word = BigEndian.getLong(bytes, at);
            long leads = word & word << 1 & HIGH_BITS;
            nonAscii += Long.bitCount(word & HIGH_BITS);
            leadBits |= word & (leads >>> 7) * 0xff;
        }
        // Cyrillic, Greek, Hebrew or Arabic: mostly characters of two bytes, and none of more.
        if (nonAscii > MIN_BYTES * 3 / 4 && (leadBits & 0x2020202020202020L) == 0) {
            return null;
        }
        // Western European: a few characters, which all start with 0xc2 or 0xc3.
        if (nonAscii < MIN_BYTES / 4 && (leadBits & 0x3c3c3c3c3c3c3c3cL) == 0) {
            String text = decodeLatin1(bytes, offset, length);
            if (text != null) {
                return text;
            }
        }
        return decodeWithJdk(bytes, offset, length);
    }

    private static @Nullable String decodeWithJdk(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, length, StandardCharsets.UTF_8);
        // The JDK replaces malformed input with U+FFFD, which valid text may contain as well.
        return text.indexOf(0xfffd) < 0 ? text : null;
    }

    /** Copies eight bytes at a time up to the next character of two. Returns null for anything but Latin-1. */
    private static @Nullable String decodeLatin1(byte[] bytes, int offset, int length) {
        byte[] text = new byte[length];
        int count = 0;
        int at = offset;
        int end = offset + length;
        while (at < end) {
            if (end - at >= Long.BYTES) {
                long word = BigEndian.getLong(bytes, at);
                BigEndian.putLong(text, count, word);
                if ((word & HIGH_BITS) == 0) {
                    at += Long.BYTES;
                    count += Long.BYTES;
                    continue;
                }
                int ascii = Long.numberOfLeadingZeros(word & HIGH_BITS) >> 3;
                at += ascii;
                count += ascii;
            } else if (bytes[at] >= 0) {
                text[count++] = bytes[at++];
                continue;
            }
            if ((bytes[at] & 0xfe) != 0xc2 || at + 1 == end || bytes[at + 1] > (byte) 0xbf) {
                return null;
            }
            text[count++] = (byte) (bytes[at] << 6 | (bytes[at + 1] & 0x3f));
            at += 2;
        }
        return new String(text, 0, count, StandardCharsets.ISO_8859_1);
    }
}
