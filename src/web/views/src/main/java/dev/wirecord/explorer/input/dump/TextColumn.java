package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.text.TextLines;

/** The text column that follows the hex digits in a dump. */
final class TextColumn {

    private TextColumn() {}

    /**
     * Whether a line shows these bytes as text. What ASCII has no sign for is shown in many ways, but never as an ASCII letter.
     * Spaces do not count: some are lost at the ends, and some dumps have one in the middle.
     */
    static boolean shows(byte[] bytes, int count, String text, int from, int to) {
        int start = TextLines.skipSpaces(text, from, to);
        return isTextOf(bytes, count, text, start, to)
                || (isFramed(text, start, to) && isTextOf(bytes, count, text, start + 1, to - 1));
    }

    /** Returns whether a column's end shows these bytes. Its frame alone is proof enough, because the bytes may be spaces. */
    static boolean endsWith(byte[] bytes, int count, String text, int from, int to) {
        int start = TextLines.skipSpaces(text, from, to);
        boolean isShown = isFramed(text, start, to);
        for (int at = start; at < to && !isShown; at++) {
            isShown = isTextOf(bytes, count, text, at, to);
        }
        return isShown;
    }

    private static boolean isTextOf(byte[] bytes, int count, String text, int from, int to) {
        int at = from;
        boolean isSeen = false;
        for (int i = 0; i < count; i++) {
            byte b = bytes[i];
            if (b == ' ') {
                continue;
            }
            at = TextLines.skipSpaces(text, at, to);
            if (at == to) {
                return false;
            }
            char shown = text.charAt(at++);
            if ((b > ' ' && b < 0x7f) ? b != shown : isAsciiLetter(shown)) {
                return false;
            }
            isSeen = true;
        }
        return isSeen && TextLines.skipSpaces(text, at, to) == to;
    }

    private static boolean isAsciiLetter(char c) {
        return c < 0x80 && Character.isLetterOrDigit(c);
    }

    /** How many letters there are, without spaces. */
    static int length(String text, int from, int to) {
        int start = TextLines.skipSpaces(text, from, to);
        int length = isFramed(text, start, to) ? -2 : 0;
        for (int i = start; i < to; i++) {
            length += TextLines.isSpace(text.charAt(i)) ? 0 : 1;
        }
        return length;
    }

    private static boolean isFramed(String text, int from, int to) {
        if (to - from < 2) {
            return false;
        }
        char first = text.charAt(from);
        char last = text.charAt(to - 1);
        return (first == '|' && last == '|') || (first == '>' && last == '<');
    }
}
