package dev.wirecord.schemafile;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Java's escapes in string defaults and {@code about} texts: Kafka's generator puts them into its source as they are, between quotes. */
public final class JavaEscapes {

    /** Two backslashes, which begin no other escape, or a letter by its number. */
    private static final Pattern LETTER = Pattern.compile("\\\\(?:\\\\|u+([0-9a-fA-F]{4}))");

    private JavaEscapes() {}

    /** What the text means between quotes in Java. One that Java would not compile there is taken as it is. */
    public static String read(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        String literal = LETTER.matcher(text).replaceAll(JavaEscapes::letter);
        if (!isWithinQuotes(literal)) {
            return text;
        }
        try {
            return literal.translateEscapes();
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    private static String letter(MatchResult escape) {
        String number = escape.group(1);
        String letter = number == null ? escape.group() : String.valueOf((char) Integer.parseInt(number, 16));
        return Matcher.quoteReplacement(letter);
    }

    /** Whether neither the end of a line nor a quote ends the literal early. */
    private static boolean isWithinQuotes(String literal) {
        if (literal.indexOf('\n') >= 0 || literal.indexOf('\r') >= 0) {
            return false;
        }
        for (int i = 0; i < literal.length(); i++) {
            if (literal.charAt(i) == '"') {
                return false;
            }
            // What follows a backslash belongs to it.
            i += literal.charAt(i) == '\\' ? 1 : 0;
        }
        return true;
    }
}
