package dev.wirecord.processor.check;

import dev.wirecord.schema.Versions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Fixes for a malformed version range that keep the versions which the user wrote. */
final class RangeAdvice {

    private static final Pattern NUMBER = Pattern.compile("\\b[0-9]{1,5}\\b");
    private static final Pattern LIST_SEPARATOR = Pattern.compile("[,;|&/]|\\b(?:and|or)\\b|(?<=[0-9+])\\s+(?=[0-9])");

    private RangeAdvice() {}

    /** Explains what to write instead of a malformed range. */
    static String correct(String text, RangeForm form) {
        if (!hasGap(text)) {
            return "Write \"" + suggestion(text, form) + "\"";
        }
        String advice = "Write a single range without gaps";
        return form == RangeForm.FIELD_VERSIONS
                ? advice
                        + ". If the field is removed in one version and returns in a later one, declare a separate field for each range"
                : advice;
    }

    /** Returns whether the text lists ranges that skip a version, as {@code "0-1,3+"} does. */
    private static boolean hasGap(String text) {
        List<Versions> ranges = LIST_SEPARATOR
                .splitAsStream(text)
                .flatMap(part -> span(part).stream())
                .sorted(Comparator.comparingInt(Versions::lowest))
                .toList();
        int highest = ranges.isEmpty() ? 0 : ranges.get(0).highest();
        for (Versions range : ranges) {
            if (range.lowest() > highest + 1) {
                return true;
            }
            highest = Math.max(highest, range.highest());
        }
        return false;
    }

    /** Returns the accepted forms, filled with the numbers that were written. */
    private static String suggestion(String text, RangeForm form) {
        List<Integer> numbers = numbers(text);
        int first = numbers.isEmpty() ? 0 : numbers.get(0);
        // With both ends written, any other form would compile too, but with other versions.
        boolean hasEnd = numbers.size() > 1;
        Versions range =
                Versions.range(first, hasEnd ? numbers.get(numbers.size() - 1) : Math.min(first + 4, Versions.MAX - 1));
        return switch (form) {
            case ANY, FIELD_VERSIONS ->
                hasEnd
                        ? span(text).orElseThrow().toString()
                        : range + "\", \"" + first + "+\", \"" + first + "\" or \"none";
            case CLOSED -> hasEnd ? range.toString() : range + "\" or \"" + first;
            case OPEN -> first + "+";
            case OPEN_OR_NONE -> first + "+\" or \"none";
        };
    }

    /** Returns the smallest range that has every version in the text; empty if the text has none. */
    private static Optional<Versions> span(String text) {
        List<Integer> numbers = numbers(text);
        if (numbers.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Versions.range(numbers.get(0), text.contains("+") ? Versions.MAX : numbers.get(numbers.size() - 1)));
    }

    private static List<Integer> numbers(String text) {
        return NUMBER.matcher(text)
                .results()
                .map(number -> Integer.parseInt(number.group()))
                .filter(number -> number < Versions.MAX)
                .sorted()
                .toList();
    }
}
