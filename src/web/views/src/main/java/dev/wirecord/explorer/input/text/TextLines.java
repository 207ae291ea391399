package dev.wirecord.explorer.input.text;

import dev.wirecord.explorer.text.CodeFence;
import java.util.Arrays;

/** Splits text into lines, and normalizes the Unicode spaces of web pages and word processors to ASCII. */
public final class TextLines {

    private final String text;
    private int[] starts = new int[64];
    private int count;

    public TextLines(String given) {
        text = withPlainSpaces(given);
        int from = 0;
        while (from < text.length()) {
            if (count + 1 >= starts.length) {
                starts = Arrays.copyOf(starts, 2 * starts.length);
            }
            starts[count++] = from;
            int end = text.indexOf('\n', from);
            from = end < 0 ? text.length() : end + 1;
        }
        starts[count] = text.length() + 1;
    }

    private static String withPlainSpaces(String given) {
        char[] changed = null;
        for (int i = 0; i < given.length(); i++) {
            char c = given.charAt(i);
            if (c >= 0x80 && Character.getType(c) == Character.SPACE_SEPARATOR) {
                changed = changed == null ? given.toCharArray() : changed;
                changed[i] = ' ';
            }
        }
        return changed == null ? given : new String(changed);
    }

    public String text() {
        return text;
    }

    public int count() {
        return count;
    }

    public int start(int index) {
        return starts[index];
    }

    /** Where a line ends, without its line feed and the spaces before it. */
    public int end(int index) {
        int end = Math.min(text.length(), starts[index + 1] - 1);
        while (end > starts[index] && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return end;
    }

    public String line(int index) {
        return text.substring(start(index), end(index));
    }

    public static boolean isSpace(char c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** The index of the first letter that is no space. */
    public static int skipSpaces(String text, int from, int to) {
        int at = from;
        while (at < to && isSpace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Removes terminal colors and a Markdown code fence, and replaces each CR that is not part of CRLF with LF. */
    public static String normalize(String given) {
        String text = CodeFence.strip(TerminalColors.strip(given));
        if (text.indexOf('\r') < 0) {
            return text;
        }
        char[] chars = text.toCharArray();
        boolean beforeLineFeed = false;
        for (int i = chars.length - 1; i >= 0; i--) {
            if (chars[i] != '\r') {
                beforeLineFeed = chars[i] == '\n';
            } else if (!beforeLineFeed) {
                chars[i] = '\n';
            }
        }
        return new String(chars);
    }
}
