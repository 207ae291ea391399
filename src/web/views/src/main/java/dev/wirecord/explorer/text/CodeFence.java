package dev.wirecord.explorer.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the Markdown around text that was copied from an issue or a chat. */
public final class CodeFence {

    /** The rest of a code block's first line, if it names a language. A word of hex digits is data. */
    private static final Pattern LANGUAGE =
            Pattern.compile(" ?(?!(?:[0-9a-fA-F]{2})+\\s)[A-Za-z][\\w+#-]{0,15}(?=[ \\t\\r]*\\n)");

    private CodeFence() {}

    /** Returns the content of a code block or code span, on its original lines. Other text is returned unchanged. */
    public static String strip(String text) {
        int start = 0;
        while (start < text.length() && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        char mark = text.startsWith("~~~", start) ? '~' : '`';
        int from = start;
        while (from < text.length() && text.charAt(from) == mark) {
            from++;
        }
        if (from == start) {
            return text;
        }
        int to = text.length();
        while (to > from && Character.isWhitespace(text.charAt(to - 1))) {
            to--;
        }
        int end = to;
        while (to > from && end - to < from - start && text.charAt(to - 1) == mark) {
            to--;
        }
        String content = text.substring(from, to);
        Matcher language = LANGUAGE.matcher(content);
        // Chat programs put the fences on the first and last lines of the data, and have no language.
        boolean isBlock =
                to == end || content.substring(content.lastIndexOf('\n') + 1).isBlank();
        return text.substring(0, start)
                + (isBlock && language.lookingAt() ? content.substring(language.end()) : content);
    }
}
