package dev.wirecord.logical;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.logical.LogicalType.Unknown;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The text form of a logical type, such as {@code [wirecord: enum set fallback codes=0:NEW,1:PAID]}. Exported schemas
 * and compiled codecs contain it, so it can only be extended; unknown kinds and attributes are ignored.
 */
final class Marker {

    private static final String START = "[wirecord: ";
    private static final String ABSENT = "absent=";
    private static final String CODES = "codes=";
    private static final String NAMES = "names=";

    // Leaves room for documentation in a string constant.
    private static final int MAX_LIST_BYTES = 48_000;

    private Marker() {}

    /** Returns the index of the marker that ends the text, or -1. */
    static int indexIn(String about) {
        int start = about.endsWith("]") ? about.lastIndexOf(START) : -1;
        boolean isWord = start == 0 || (start > 0 && about.charAt(start - 1) == ' ');
        return isWord && about.indexOf(']', start) == about.length() - 1 ? start : -1;
    }

    static String format(LogicalType type, SourceFacts facts) {
        StringBuilder text = new StringBuilder(START).append(type.kind().keyword());
        text.append(type.isSet() ? " set" : "");
        text.append(type.unknown() == Unknown.REPLACED ? " fallback" : "");
        text.append(type.unknown() == Unknown.PRESERVED ? " open" : "");
        text.append(type.absent().isEmpty() ? "" : " " + ABSENT + type.absent());
        List<String> codes = new ArrayList<>();
        type.codes().forEach((code, name) -> codes.add(code + ":" + name));
        return text.append(facts.format())
                .append(list(CODES, codes))
                .append(list(NAMES, type.names()))
                .append(']')
                .toString();
    }

    /** Formats as many items as fit. */
    private static String list(String attribute, Collection<String> items) {
        String kept = prefix(String.join(",", items) + ",", MAX_LIST_BYTES);
        return items.isEmpty() ? "" : " " + attribute + kept.substring(0, Math.max(0, kept.lastIndexOf(',')));
    }

    /** Parses a marker. A malformed one means plain. */
    static LogicalType parse(String marker) {
        List<String> words = words(marker);
        for (Kind kind : Kind.values()) {
            if (kind.keyword().equals(words.get(0))) {
                try {
                    return withAttributes(LogicalType.of(kind), words.subList(1, words.size()));
                } catch (IllegalArgumentException e) {
                    return LogicalType.PLAIN;
                }
            }
        }
        return LogicalType.PLAIN;
    }

    /** Returns the kind and the attributes of a marker. */
    static List<String> words(String marker) {
        return split(marker.substring(START.length(), marker.length() - 1), " ");
    }

    private static LogicalType withAttributes(LogicalType bare, List<String> words) {
        LogicalType type = bare;
        for (String word : words) {
            if (word.equals("set")) {
                type = type.asSet();
            } else if (word.equals("fallback") || word.equals("open")) {
                type = type.withUnknown(word.equals("open") ? Unknown.PRESERVED : Unknown.REPLACED);
            } else if (word.startsWith(ABSENT)) {
                type = type.withAbsent(word.substring(ABSENT.length()));
            } else if (word.startsWith(CODES)) {
                type = type.withCodes(parseCodes(word.substring(CODES.length()), ",", ":"));
            } else if (word.startsWith(NAMES)) {
                List<String> names = split(word.substring(NAMES.length()), ",");
                for (String name : names) {
                    requireName(name);
                }
                type = type.withNames(names);
            }
        }
        return type;
    }

    /**
     * Parses pairs of a code and a name.
     *
     * @throws IllegalArgumentException if the list is malformed
     */
    static SortedMap<Integer, String> parseCodes(String list, String separator, String equals) {
        SortedMap<Integer, String> codes = new TreeMap<>();
        for (String item : split(list, separator)) {
            List<String> pair = split(item, equals);
            if (pair.size() != 2) {
                throw new IllegalArgumentException("expected a code and a name");
            }
            codes.put(Integer.valueOf(pair.get(0)), requireName(pair.get(1)));
        }
        return codes;
    }

    // Java ignores control characters in identifiers, but terminals do not.
    private static String requireName(String name) {
        boolean isValid = !name.isEmpty();
        for (int i = 0; isValid && i < name.length(); i = name.offsetByCodePoints(i, 1)) {
            int c = name.codePointAt(i);
            isValid = Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c);
        }
        if (!isValid) {
            throw new IllegalArgumentException("expected a Java identifier");
        }
        return name;
    }

    private static List<String> split(String text, String separator) {
        return List.of(text.split(separator, -1));
    }

    /** Returns the size of a text in a class file. */
    static int bytes(String text) {
        return text.chars().map(Marker::bytes).sum();
    }

    private static int bytes(int c) {
        return c < 0x80 ? 1 : c < 0x800 ? 2 : 3;
    }

    /** Returns the longest prefix that has at most {@code limit} bytes in a class file. */
    static String prefix(String text, int limit) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += bytes(c);
            if (bytes > limit) {
                return text.substring(0, Character.isLowSurrogate(c) ? i - 1 : i);
            }
        }
        return text;
    }
}
