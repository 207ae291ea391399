package dev.wirecord.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What programs rely on, as a text that is read in reviews: a block for each type or command, and in it a line for each
 * member or option.
 *
 * @param blocks the lines of each block, by the line that opens it
 */
record Description(Map<String, Set<String>> blocks) {

    /** What a program may no longer do when such a word comes, and may do still when it goes. */
    private static final Pattern LINE =
            Pattern.compile("((?:(?:protected|sealed|abstract|final|required) )*)(.*)", Pattern.DOTALL);

    /** Reads what {@link #print} wrote. */
    static Description parse(String text) {
        Map<String, Set<String>> blocks = new TreeMap<>();
        Set<String> block = Set.of();
        for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
            if (line.startsWith("  ")) {
                block.add(line.strip());
            } else {
                block = new TreeSet<>();
                blocks.put(line, block);
            }
        }
        return new Description(blocks);
    }

    /** Returns the names of the types or commands. */
    List<String> names() {
        return blocks.keySet().stream().map(Description::name).toList();
    }

    /** The text, ordered by the names of the blocks. */
    String print() {
        StringBuilder text = new StringBuilder();
        blocks.entrySet().stream()
                .sorted(Comparator.comparing(block -> name(block.getKey())))
                .forEach(block -> {
                    text.append(block.getKey()).append('\n');
                    block.getValue()
                            .forEach(line -> text.append("  ").append(line).append('\n'));
                });
        return text.toString();
    }

    /** What worked with {@code released} and does not work with this one, a line for each. */
    List<String> breaksOf(Description released) {
        List<String> breaks = new ArrayList<>();
        Map<String, String> now = byMeaning(blocks.keySet());
        released.blocks.forEach((header, lines) -> {
            String same = now.get(meaning(header));
            if (same == null || isNarrowed(header, same)) {
                breaks.add(header + (same == null ? " is gone" : " is now: " + same));
                return;
            }
            Map<String, String> members = byMeaning(blocks.get(same));
            for (String line : lines) {
                String member = members.get(meaning(line));
                if (member == null || isNarrowed(line, member)) {
                    breaks.add(header + ": " + line + (member == null ? " is gone" : " is now: " + member));
                }
            }
            Set<String> before = byMeaning(lines).keySet();
            members.forEach((meaning, line) -> {
                if (!before.contains(meaning) && isDemanded(same, line, lines)) {
                    breaks.add(header + ": " + line + " is new, and what programs have lacks it");
                }
            });
        });
        return breaks;
    }

    /** The lines that {@code other} has not, each with the block it is in. */
    List<String> linesMissingIn(Description other) {
        List<String> missing = new ArrayList<>();
        blocks.forEach((header, lines) -> {
            Set<String> others = other.blocks.get(header);
            if (others == null) {
                missing.add(header);
            } else {
                lines.stream()
                        .filter(line -> !others.contains(line))
                        .forEach(line -> missing.add(header + ": " + line));
            }
        });
        return missing;
    }

    /** Whether what programs wrote before the member came must have it: their classes, annotations or command lines. */
    private static boolean isDemanded(String header, String line, Set<String> before) {
        if (header.startsWith("annotation ")) {
            return !line.contains(" default ");
        }
        boolean isImplemented = header.startsWith("interface ")
                || (header.startsWith("abstract class ")
                        && before.stream().anyMatch(each -> meaning(each).startsWith("new(")));
        return line.startsWith("required ")
                || (isImplemented && restrictions(line).contains("abstract"));
    }

    private static boolean isNarrowed(String before, String now) {
        return !restrictions(before).containsAll(restrictions(now));
    }

    private static Map<String, String> byMeaning(Set<String> lines) {
        Map<String, String> byMeaning = new TreeMap<>();
        lines.forEach(line -> byMeaning.put(meaning(line), line));
        return byMeaning;
    }

    private static Set<String> restrictions(String line) {
        Set<String> words = new TreeSet<>(List.of(matched(line).group(1).split(" ")));
        words.remove("");
        return words;
    }

    private static String meaning(String line) {
        return matched(line).group(2);
    }

    private static String name(String header) {
        String meaning = meaning(header);
        return meaning.substring(meaning.indexOf(' ') + 1);
    }

    private static Matcher matched(String line) {
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            throw new IllegalStateException(line);
        }
        return matcher;
    }
}
