package dev.wirecord.browser.shim;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.util.Map;

/** An encoding of files that TeaVM lacks; it only decodes. */
final class OtherCharset extends Charset {

    /** What windows-1252 has where ISO 8859-1 has control characters; question marks stand for nothing. */
    private static final String LETTERS =
            "\u20ac?\u201a\u0192\u201e\u2026\u2020\u2021\u02c6\u2030\u0160\u2039\u0152?\u017d?"
                    + "?\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u02dc\u2122\u0161\u203a\u0153?\u017e\u0178";

    private static final int FIRST_LETTER = 0x80;

    private static final Map<String, Charset> ALL = Map.of(
            "UTF-32BE", new OtherCharset("UTF-32BE", 4),
            "UTF-32LE", new OtherCharset("UTF-32LE", 4),
            "windows-1252", new OtherCharset("windows-1252", 1));

    private final int width;

    private OtherCharset(String name, int width) {
        super(name, new String[0]);
        this.width = width;
    }

    static Charset named(String name) {
        Charset other = ALL.get(name);
        return other == null ? Charset.forName(name) : other;
    }

    @Override
    public boolean contains(Charset other) {
        return equals(other);
    }

    @Override
    public CharsetEncoder newEncoder() {
        throw new UnsupportedOperationException(name());
    }

    @Override
    public CharsetDecoder newDecoder() {
        return new CharsetDecoder(this, 1, 2) {
            @Override
            protected CoderResult decodeLoop(ByteBuffer in, CharBuffer out) {
                while (in.remaining() >= width) {
                    int point = point(in);
                    if (point < 0) {
                        return width == 1 ? CoderResult.unmappableForLength(1) : CoderResult.malformedForLength(width);
                    }
                    if (out.remaining() < Character.charCount(point)) {
                        return CoderResult.OVERFLOW;
                    }
                    out.put(Character.toChars(point));
                    in.position(in.position() + width);
                }
                return CoderResult.UNDERFLOW;
            }
        };
    }

    /** The next character, which is not taken yet; -1 when the bytes are none. */
    private int point(ByteBuffer in) {
        int at = in.position();
        if (width == 1) {
            int value = in.get(at) & 0xff;
            int letter = value - FIRST_LETTER;
            int point = letter < 0 || letter >= LETTERS.length() ? value : LETTERS.charAt(letter);
            return value != '?' && point == '?' ? -1 : point;
        }
        int value = name().endsWith("BE") ? in.getInt(at) : Integer.reverseBytes(in.getInt(at));
        boolean isCharacter = Character.isValidCodePoint(value) && value >>> 11 != 0xd800 >>> 11;
        return isCharacter ? value : -1;
    }
}
