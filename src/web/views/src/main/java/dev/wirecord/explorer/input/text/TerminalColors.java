package dev.wirecord.explorer.input.text;

/** Removes the ANSI escape sequences that tools and loggers write for a terminal. */
public final class TerminalColors {

    private static final char ESCAPE = 0x1b;

    private TerminalColors() {}

    /** Returns the text as a terminal shows it. A sequence that is cut off by the end of the text is removed too. */
    public static String strip(String text) {
        int escape = text.indexOf(ESCAPE);
        if (escape < 0) {
            return text;
        }
        StringBuilder visible = new StringBuilder();
        int from = 0;
        for (; escape >= 0; escape = text.indexOf(ESCAPE, escape + 1)) {
            int end = endOfSequence(text, escape);
            if (end > escape) {
                visible.append(text, from, escape);
                from = end;
            }
        }
        return visible.append(text, from, text.length()).toString();
    }

    /** Returns the index after a control sequence, or {@code escape} if none starts there. */
    private static int endOfSequence(String text, int escape) {
        int at = escape + 1;
        // "tput sgr0" selects the ASCII character set with ESC ( B before it resets the color.
        if (at < text.length() && "[(".indexOf(text.charAt(at++)) < 0) {
            return escape;
        }
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '?') {
            at++;
        }
        if (at == text.length()) {
            return at;
        }
        return text.charAt(at) >= '@' && text.charAt(at) <= '~' ? at + 1 : escape;
    }
}
