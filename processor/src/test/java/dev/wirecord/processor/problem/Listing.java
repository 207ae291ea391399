package dev.wirecord.processor.problem;

import dev.wirecord.processor.fixture.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The smallest part of a {@link ProblemFolder} that causes its problem.
 *
 * @param kind "error", "warning" or "note"
 * @param files the text of each file, by its path in the folder
 */
record Listing(String kind, String message, Map<String, String> files) {

    private static final Pattern CARET = Pattern.compile("(?m)^ *// *\\^ (?:(warning|note) )?\\[(\\w+)] (.*)\\n");
    private static final Pattern WRAPPER = Pattern.compile("(?s)(.*?\\n(?:public )?class Input \\{\\n)\\n*(.*\\n)}\\n");
    private static final Pattern TYPE = Pattern.compile("\\b(?:record|class|enum|interface) (\\w+)");
    private static final Pattern MESSAGE = Pattern.compile("@Kafka(Event|Message)");
    private static final Pattern SUPERTYPE = Pattern.compile("\\b(?:implements|extends) (\\w+)");

    static Listing of(ProblemFolder folder) {
        return folder.inputs().stream()
                .flatMap(input -> candidates(folder, input))
                .min(Comparator.comparingInt(
                        listing -> String.join("", listing.files.values()).length()))
                .orElseThrow();
    }

    /** Returns a listing for each place at which a source has the folder's problem. */
    private static Stream<Listing> candidates(ProblemFolder folder, Path input) {
        String source = Folders.text(input);
        Matcher wrapper = WRAPPER.matcher(source);
        boolean hasMembers = wrapper.matches();
        List<String> members =
                hasMembers ? List.of(wrapper.group(2).split("(?<=\\n)\\n(?= {4}[^ }])", -1)) : List.of(source);
        return members.stream()
                .flatMap(member -> CARET.matcher(member)
                        .results()
                        .filter(caret -> caret.group(2).equals(folder.id()))
                        .map(caret -> {
                            String needed = String.join("\n", needed(members, member, caret.group(3)));
                            String text = withoutCarets(
                                    hasMembers ? wrapper.group(1) + needed.stripTrailing() + "\n}\n" : needed);
                            return new Listing(
                                    caret.group(1) == null ? "error" : caret.group(1),
                                    caret.group(3),
                                    files(folder, input, text, caret.group(3)));
                        }));
    }

    /** Returns a member with those that it or the message names, their subtypes and a message that uses them, in the order of the source. */
    private static List<String> needed(List<String> members, String member, String message) {
        List<String> needed = new ArrayList<>(List.of(member));
        for (boolean hasGrown = true; hasGrown; ) {
            String text = withoutCarets(String.join("", needed));
            hasGrown = needed.addAll(members.stream()
                    .filter(other -> !needed.contains(other))
                    .filter(other ->
                            names(TYPE, withoutCarets(other)).limit(1).anyMatch(name -> mentions(text + message, name))
                                    || names(SUPERTYPE, withoutCarets(other))
                                            .anyMatch(name -> text.contains("sealed interface " + name + " ")))
                    .toList());
            if (!hasGrown && !MESSAGE.matcher(text).find()) {
                // Most types are checked only as a part of a message.
                hasGrown = needed.addAll(members.stream()
                        .filter(other -> !needed.contains(other)
                                && names(TYPE, text).anyMatch(name -> mentions(withoutCarets(other), name)))
                        .limit(1)
                        .toList());
            }
        }
        return members.stream().filter(needed::contains).toList();
    }

    private static Map<String, String> files(ProblemFolder folder, Path input, String source, String message) {
        Map<String, String> files = new LinkedHashMap<>();
        files.put(name(folder, input), source);
        List<Path> others =
                folder.files().stream().filter(file -> !file.equals(input)).toList();
        boolean namesSchema = others.stream().anyMatch(file -> isSchema(file) && message.contains(name(folder, file)));
        for (Path file : others) {
            String name = name(folder, file);
            if (name.equals("wire.lock") && isText(file)) {
                files.put(name, blocksOf(Folders.text(file), source + message));
            } else if (isText(file) && (!isSchema(file) || !namesSchema || message.contains(name))) {
                files.put(name, withoutCarets(Folders.text(file)));
            }
        }
        return files;
    }

    /** Returns a lock without the blocks of records that the listing lacks. */
    private static String blocksOf(String lock, String listing) {
        return Stream.of(lock.split("(?m)^(?=org\\.example\\.)", -1))
                .filter(block -> !block.startsWith("org.example.")
                        || mentions(
                                listing, block.substring(0, block.indexOf(':')).replaceFirst(".*\\.", "")))
                .collect(Collectors.joining());
    }

    private static boolean isSchema(Path file) {
        return file.toString().endsWith(".json");
    }

    private static boolean isText(Path file) {
        try {
            return Files.readString(file).indexOf(0) < 0;
        } catch (IOException notUtf8) {
            return false;
        }
    }

    private static String name(ProblemFolder folder, Path file) {
        return folder.path().relativize(file).toString().replace('\\', '/');
    }

    private static Stream<String> names(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static boolean mentions(String text, String name) {
        return Pattern.compile("\\b" + name + "\\b").matcher(text).find();
    }

    private static String withoutCarets(String text) {
        return CARET.matcher(text + "\n").replaceAll("").stripTrailing() + "\n";
    }
}
