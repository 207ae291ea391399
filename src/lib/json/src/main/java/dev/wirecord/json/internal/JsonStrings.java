package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Quotes strings with Jackson's escapes, and with those of {@link VisibleText#ofJson}, in one pass. */
final class JsonStrings {

    private static final HexFormat HEX = HexFormat.of();

    /** The escape of each character below U+0800, or null. */
    private static final @Nullable String[] ESCAPES = new String[0x800];

    static {
        for (int c = 0; c < ESCAPES.length; c++) {
            if (c < ' ' || c == '"' || c == '\\') {
                ESCAPES[c] = new String(JsonStringEncoder.getInstance().quoteAsString(Character.toString(c)));
            } else if (isInvisible(c)) {
                ESCAPES[c] = escape((char) c);
            }
        }
    }

    private JsonStrings() {}

    /** Appends text in quotes. It must not have unpaired surrogates. */
    static void append(JsonBuffer out, String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ESCAPES.length ? ESCAPES[c] == null : !isInvisible(text.codePointAt(i))) {
                out.append(c);
            } else if (Character.isHighSurrogate(c)) {
                out.append(escape(c)).append(escape(text.charAt(++i)));
            } else {
                out.append(escape(c));
            }
        }
        out.append('"');
    }

    /**
     * Appends UTF-8 in quotes, without creating a string. Returns false, with the text unchanged, if the bytes are malformed
     * or have a character above U+FFFF.
     */
    static boolean tryAppend(JsonBuffer out, byte[] utf8, int from, int count) {
        char[] target = out.reserve(count + 2L);
        int at = out.length + 1;
        target[at - 1] = '"';
        for (int i = 0; i < count; i++) {
            byte b = utf8[from + i];
            if (b < 0 || ESCAPES[b] != null) {
                return tryAppendRest(out, at + i, utf8, from + i, from + count);
            }
            target[at + i] = (char) b;
        }
        target[at + count] = '"';
        out.length = at + count + 1;
        return true;
    }

    private static boolean tryAppendRest(JsonBuffer out, int position, byte[] utf8, int from, int to) {
        int start = out.length;
        char[] target = out.chars;
        int at = position;
        for (int i = from; i < to; ) {
            int c = utf8[i++];
            if (c < 0) {
                boolean hasTwo = c >= (byte) 0xc2 && c <= (byte) 0xdf;
                c = hasTwo ? twoBytes(c, utf8, i, to) : threeBytes(c, utf8, i, to);
                i += hasTwo ? 1 : 2;
                if (c < 0) {
                    out.length = start;
                    return false;
                }
            }
            if (c < ESCAPES.length ? ESCAPES[c] == null : !isInvisible(c)) {
                target[at++] = (char) c;
            } else {
                out.length = at;
                at = out.append(escape((char) c)).length;
                target = out.reserve(to - i + 1L);
            }
        }
        target[at] = '"';
        out.length = at + 1;
        return true;
    }

    private static int twoBytes(int lead, byte[] utf8, int next, int to) {
        return next < to && isContinuation(utf8[next]) ? ((lead & 0x1f) << 6) | (utf8[next] & 0x3f) : -1;
    }

    private static int threeBytes(int lead, byte[] utf8, int next, int to) {
        if ((lead & 0xf0) != 0xe0 || next + 1 >= to || !isContinuation(utf8[next]) || !isContinuation(utf8[next + 1])) {
            return -1;
        }
        int c = ((lead & 0x0f) << 12) | ((utf8[next] & 0x3f) << 6) | (utf8[next + 1] & 0x3f);
        return c < 0x800 || Character.isSurrogate((char) c) ? -1 : c;
    }

    private static boolean isContinuation(byte b) {
        return (b & 0xc0) == 0x80;
    }

    private static boolean isInvisible(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private static String escape(char c) {
        String known = c < ESCAPES.length ? ESCAPES[c] : null;
        return known != null ? known : "\\u" + HEX.toHexDigits(c);
    }
}
