package dev.wirecord.explorer.input.text;

/** Classifies characters. Only ASCII counts, because byte formats never use the digits of other scripts. */
public final class Letters {

    private Letters() {}

    /** The value of a hex digit; -1 for other letters. */
    public static int hexDigit(char c) {
        if (c >= '0' && c <= '9') {
            return c - '0';
        }
        char lower = (char) (c | 0x20);
        return lower >= 'a' && lower <= 'f' ? lower - 'a' + 10 : -1;
    }

    public static boolean isHexDigit(char c) {
        return hexDigit(c) >= 0;
    }

    public static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Whether it may be in a name of a programming language. */
    public static boolean isOfWord(char c) {
        char lower = (char) (c | 0x20);
        return (lower >= 'a' && lower <= 'z') || isDigit(c) || c == '_' || c == '$';
    }

    /** Spaces, line breaks, and what pages and word processors put in their place. */
    public static boolean isSpace(char c) {
        if (c <= ' ') {
            return c == ' ' || (c >= '\t' && c <= '\r') || c >= 0x1c;
        }
        if (c < 0x80) {
            return false;
        }
        return switch (Character.getType(c)) {
            case Character.SPACE_SEPARATOR, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.FORMAT ->
                true;
            default -> false;
        };
    }

    /** A letter as an error shows it. */
    public static String shown(String text, int index) {
        int letter = text.codePointAt(index);
        if (!Character.isISOControl(letter)) {
            return text.substring(index, index + Character.charCount(letter));
        }
        String digits = Integer.toHexString(letter).toUpperCase(java.util.Locale.ROOT);
        return "U+" + "0000".substring(digits.length()) + digits;
    }

    /** The index behind a comment that begins at an index; the index itself where none begins. */
    public static int behindComment(String text, int at) {
        char c = text.charAt(at);
        char next = at + 1 < text.length() ? text.charAt(at + 1) : 0;
        if (c == '/' && next == '*') {
            int end = text.indexOf("*/", at + 2);
            return end < 0 ? text.length() : end + 2;
        }
        if (c == '#' || (c == '/' && next == '/')) {
            int end = text.indexOf('\n', at);
            return end < 0 ? text.length() : end;
        }
        return at;
    }
}
