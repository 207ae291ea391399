package dev.wirecord.explorer.names;

import java.util.regex.Pattern;

/** Strips the surrounding text from names copied from logs, code and files. */
final class CopiedNames {

    private static final Pattern AROUND =
            Pattern.compile("^[\\s\\p{Z}'\"`(\\[]+|(?:\\s*\\(-?[0-9]+\\))?[\\s\\p{Z}'\"`,;:.)\\]]*$");

    // Possessive, because a greedy group recurses for each repetition.
    private static final Pattern PACKAGE = Pattern.compile("^(?:\\w+\\.(?=\\w))++");

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s\\p{Z}_-]+");

    private CopiedNames() {}

    /** The text without quotes, brackets and punctuation around it, and without the number that Kafka puts behind names. */
    static String bare(String text) {
        return AROUND.matcher(text).replaceAll("");
    }

    /** The name alone: bare, without a package before it, and without what people put between its words. */
    static String alone(String text) {
        return joined(PACKAGE.matcher(bare(text)).replaceFirst(""));
    }

    /** A name without what is between its words, as in {@code HEARTBEAT_REQUEST} or {@code Heartbeat Request}. */
    static String joined(String text) {
        return BETWEEN_WORDS.matcher(text).replaceAll("");
    }
}
