package dev.wirecord.json.internal;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Shows letters that would steer a terminal, break a line or turn the writing around. */
public final class VisibleText {

    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");

    /** Those of them that JSON may have in strings as they are; elsewhere it has none. */
    private static final Pattern UNSEEN_IN_JSON = Pattern.compile("[\\x7f-\\x9f\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final int MAX_EXCERPT_CHARS = 160;

    private VisibleText() {}

    /** The text on one line, with {@code \}{@code u202e} and the like for what cannot be seen. */
    public static String of(String text) {
        return escaped(UNSEEN, text);
    }

    /** The same JSON, with escapes in its strings for what cannot be seen. */
    public static String ofJson(String json) {
        return escaped(UNSEEN_IN_JSON, json);
    }

    /** Shortens and escapes untrusted text for an error message. */
    static String excerpt(String text) {
        return of(text.length() <= MAX_EXCERPT_CHARS ? text : text.substring(0, MAX_EXCERPT_CHARS) + "...");
    }

    private static String escaped(Pattern unseen, String text) {
        return isPlain(text) ? text : unseen.matcher(text).replaceAll(found -> Matcher.quoteReplacement(escape(found)));
    }

    /** Most texts are, and long listings have many. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter < ' ' || letter > '~') {
                return false;
            }
        }
        return true;
    }

    private static String escape(MatchResult found) {
        return found.group()
                .chars()
                .mapToObj(unit -> String.format(Locale.ROOT, "\\u%04x", unit))
                .collect(Collectors.joining());
    }
}
