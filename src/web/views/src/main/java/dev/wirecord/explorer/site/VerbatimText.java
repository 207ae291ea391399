package dev.wirecord.explorer.site;

/**
 * Removes the escapes that keep a text on one line of a terminal, because a page can show line feeds, tabs and quotes as they
 * are.
 */
final class VerbatimText {

    private static final String LINE_FEED = "\\u000a";
    private static final String TAB = "\\u0009";

    private VerbatimText() {}

    /**
     * Returns a value of the tree with its texts as they are. If a text has other invisible characters, those stay escaped.
     * Backslashes then stay doubled too, and the value ends with a remark, so that no text can imitate such a character.
     */
    static String of(String value) {
        if (value.indexOf('\\') < 0) {
            return value;
        }
        StringBuilder verbatim = new StringBuilder();
        StringBuilder escaped = new StringBuilder();
        boolean hasInvisible = false;
        int at = 0;
        while (at < value.length()) {
            char c = value.charAt(at);
            int length = 1;
            if (value.startsWith(LINE_FEED, at) || value.startsWith(TAB, at)) {
                c = value.startsWith(TAB, at) ? '\t' : '\n';
                length = TAB.length();
            } else if (value.startsWith("\\\"", at) || value.startsWith("\\\\", at)) {
                c = value.charAt(at + 1);
                length = 2;
            } else {
                hasInvisible |= c == '\\';
            }
            verbatim.append(c);
            escaped.append(c == '\\' && length == 2 ? "\\" : "").append(c);
            at += length;
        }
        return hasInvisible ? escaped + " (escaped)" : verbatim.toString();
    }
}
