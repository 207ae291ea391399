package dev.wirecord.processor.emit;

import java.util.regex.Pattern;

/**
 * JavaPoet breaks a line at signs that end none in Java: vertical tabs, next lines, line and paragraph separators. In texts of
 * users they are replaced by Unicode noncharacters, and put back when the source is complete.
 */
public final class LineSigns {

    private static final String SIGNS = "\u000b\u0085\u2028\u2029";

    /** Unicode keeps these from ever being letters. */
    private static final char FIRST_STAND_IN = '\ufdd0';

    /** Precedes a stand-in, or itself, that was already in the text. */
    private static final char ESCAPE = '\ufdd4';

    private static final Pattern RESERVED = Pattern.compile("[\ufdd0-\ufdd4]");
    private static final Pattern HIDDEN = Pattern.compile(ESCAPE + "(" + RESERVED + ")|[\ufdd0-\ufdd3]");

    private LineSigns() {}

    /** A text, or what prints as one, without such signs. */
    static String hide(Object text) {
        String hidden = RESERVED.matcher(text.toString()).replaceAll(ESCAPE + "$0");
        for (int i = 0; i < SIGNS.length(); i++) {
            hidden = hidden.replace(SIGNS.charAt(i), (char) (FIRST_STAND_IN + i));
        }
        return hidden;
    }

    /** The source with the signs that its literals had. */
    public static String restore(String source) {
        return HIDDEN.matcher(source)
                .replaceAll(match -> match.group(1) != null
                        ? match.group(1)
                        : String.valueOf(SIGNS.charAt(match.group().charAt(0) - FIRST_STAND_IN)));
    }
}
