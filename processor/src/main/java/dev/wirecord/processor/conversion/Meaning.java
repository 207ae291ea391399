package dev.wirecord.processor.conversion;

import java.util.Collections;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What a wire value means beyond its Kafka type. The wire lock records it, and the schema documents it.
 *
 * @param kind what the value is
 * @param codes the names of enum constants or of a sealed interface's records, by code
 * @param hasFallback whether readers accept other codes
 * @param absent the value that stands for an empty optional, in schema syntax; empty if there is none
 */
public record Meaning(Kind kind, SortedMap<Integer, String> codes, boolean hasFallback, String absent) {

    /** The meaning of a plain value. */
    public static final Meaning NONE = of(Kind.PLAIN);

    // The documentation becomes a string constant, which javac limits to 65,534 bytes.
    private static final int MAX_CODES_BYTES = 48_000;
    private static final int MAX_ABOUT_BYTES = 17_000;

    /** The kinds of value. */
    public enum Kind {
        PLAIN,
        ENUM,
        SEALED,
        ERROR_CODE,
        EPOCH_MILLIS,
        MILLIS,
        EPOCH_DAYS
    }

    /** Returns a meaning without codes. */
    public static Meaning of(Kind kind) {
        return new Meaning(kind, Collections.emptySortedMap(), false, "");
    }

    Meaning withAbsent(String text) {
        return new Meaning(kind, codes, hasFallback, text);
    }

    /** Appends the meaning to a field's documentation. The runtime reads enum names and error codes from the last sentence. */
    public String appendTo(String about) {
        String added = ((absent.isEmpty() ? "" : "The value " + absent + " means absent. ") + sentence()).strip();
        if (about.isEmpty() || added.isEmpty()) {
            return about + added;
        }
        String kept = prefix(about, MAX_ABOUT_BYTES);
        return kept + (kept.endsWith(".") ? " " : ". ") + added;
    }

    /** Lists the codes in order, as many as fit. */
    private String listCodes() {
        String all = codes.entrySet().stream()
                .map(code -> code.getKey() + " = " + code.getValue() + ",")
                .collect(Collectors.joining(" "));
        String kept = prefix(all, MAX_CODES_BYTES);
        return kept.substring(0, Math.max(0, kept.lastIndexOf(',')));
    }

    /** Returns the longest prefix that has at most {@code limit} bytes in a class file. */
    private static String prefix(String text, int limit) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
            if (bytes > limit) {
                return text.substring(0, Character.isLowSurrogate(c) ? i - 1 : i);
            }
        }
        return text;
    }

    private String sentence() {
        return switch (kind) {
            case PLAIN, SEALED -> "";
            case ENUM -> "Enum codes: " + listCodes() + ".";
            case ERROR_CODE -> "Kafka error code.";
            case EPOCH_MILLIS -> "Milliseconds since 1970-01-01T00:00Z.";
            case MILLIS -> "Duration in milliseconds.";
            case EPOCH_DAYS -> "Days since 1970-01-01.";
        };
    }
}
