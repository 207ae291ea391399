package dev.wirecord.processor.problem;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Proposes smaller listings. It need not be exact, because the compiler decides whether each still has the problem. */
final class Deletions {

    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|//.*|/\\*(?s:.*?)\\*/");
    private static final Pattern TYPE = Pattern.compile("\\b(?:record|class|enum|interface) (\\w+)");
    private static final Pattern LIST = Pattern.compile("\\brecord \\w+\\(|: \\[");
    private static final Pattern BODY = Pattern.compile("\\b(?:record|class|interface) \\w+[^{;]*\\{");
    private static final Pattern VARIABLE = Pattern.compile("(\\w+)(?: = [^;]*;|;)?\\s*$");
    private static final Pattern JAVA_LINE =
            Pattern.compile("(?m)^ *(?://|/\\*\\*|@Override|@SuppressWarnings|@Json)[^;\\n]*\\n");
    private static final Pattern JSON_LINE =
            Pattern.compile("(?m)^( *)(?://.*|\"[^\\[{\\n]*,|\".*\\[\\n(?:\\1 .*\\n)*+\\1],)\\n");
    private static final Pattern INDENTED = Pattern.compile("(?m)^(?=(( *)\\S.*\\n(?:\\2 .*\\n)*+))");

    private final Listing listing;
    private final List<Listing> smaller = new ArrayList<>();

    private Deletions(Listing listing) {
        this.listing = listing;
    }

    /** Returns the listing without each of its files, options, members, fields and lines. */
    static List<Listing> of(Listing listing) {
        Deletions deletions = new Deletions(listing);
        listing.files().forEach(deletions::addFile);
        for (String option : listing.options()) {
            deletions.smaller.add(listing.withOptions(listing.options().stream()
                    .filter(other -> !other.equals(option))
                    .toList()));
        }
        return deletions.smaller.stream().distinct().toList();
    }

    private void addFile(String name, String text) {
        Map<String, String> others = new LinkedHashMap<>(listing.files());
        others.remove(name);
        smaller.add(listing.withFiles(others));
        String code = LITERAL_OR_COMMENT
                .matcher(text)
                .replaceAll(match -> "_".repeat(match.group().length()));
        if (name.endsWith(".java")) {
            addMembers(name, code, 0);
            BODY.matcher(code).results().forEach(body -> addMembers(name, code, body.end()));
            LIST.matcher(code).results().forEach(list -> addElements(name, code, list.end()));
            JAVA_LINE.matcher(text).results().forEach(line -> add(name, line.start(), line.end()));
        } else if (name.endsWith(".json")) {
            LIST.matcher(code).results().forEach(list -> addElements(name, code, list.end()));
            JSON_LINE.matcher(text).results().forEach(line -> add(name, line.start(), line.end()));
        } else {
            INDENTED.matcher(text).results().forEach(lines -> add(name, lines.start(1), lines.end(1)));
        }
    }

    private void addMembers(String name, String code, int from) {
        int start = from > 0 && code.startsWith("\n", from) ? from + 1 : from;
        int depth = 0;
        for (int i = start; i < code.length() && depth >= 0; i++) {
            depth += nesting(code.charAt(i), "({", ")}");
            if (depth == 0 && (code.startsWith(";\n", i) || code.startsWith("}\n", i))) {
                String member = code.substring(start, i + 2);
                if (!member.contains("package ")) {
                    addDeclaration(name, start, i + 2, member);
                }
                start = i + 2;
            }
        }
    }

    private void addElements(String name, String code, int from) {
        int start = from;
        int depth = 0;
        for (int i = from; i < code.length() && depth >= 0; i++) {
            depth += nesting(code.charAt(i), "({[<", ")}]>");
            if (depth < 0 || (depth == 0 && code.charAt(i) == ',')) {
                String element = code.substring(start, i).stripTrailing();
                int first = start + element.length() - element.stripLeading().length();
                if (depth == 0) {
                    int next =
                            code.length() - code.substring(i + 1).stripLeading().length();
                    addDeclaration(name, first, next, element);
                } else if (start > from) {
                    // The only element stays, because an empty record or schema is a poor example.
                    addDeclaration(name, start - 1, start + element.length(), element);
                }
                start = i + 1;
            }
        }
    }

    private static int nesting(char c, String opening, String closing) {
        return opening.indexOf(c) >= 0 ? 1 : closing.indexOf(c) >= 0 ? -1 : 0;
    }

    /** Also deletes the declaration's accessors and lock lines, which would otherwise cause other errors. */
    private void addDeclaration(String name, int start, int end, String code) {
        Map<String, String> files = without(name, start, end);
        Matcher type = TYPE.matcher(code);
        Matcher variable = VARIABLE.matcher(code);
        MatchResult declared = type.find() ? type : variable.find() ? variable : null;
        if (declared != null) {
            String accessor =
                    "(?im)^( *)[^(\\n]*\\b(?:get|set|is)" + declared.group(1) + "\\(.*\\{(?:.*}|(?s:.*?)\\n\\1})\\n";
            files.put(name, Listing.tidy(files.get(name).replaceAll(accessor, "")));
            // After an error of the processor, javac does not check method bodies.
            if (Pattern.compile("(?:this\\.|return )" + declared.group(1) + "\\b")
                    .matcher(files.get(name))
                    .find()) {
                return;
            }
            String entry = "(?im)^( *)(?:\\S+\\.)?" + declared.group(1) + ":? .*\\n(?:\\1 .*\\n)*+";
            Map<String, String> unlocked = new LinkedHashMap<>(files);
            unlocked.replaceAll(
                    (file, text) -> file.endsWith(".lock") ? Listing.tidy(text.replaceAll(entry, "")) : text);
            smaller.add(listing.withFiles(unlocked));
        }
        smaller.add(listing.withFiles(files));
    }

    private void add(String name, int start, int end) {
        smaller.add(listing.withFiles(without(name, start, end)));
    }

    private Map<String, String> without(String name, int start, int end) {
        Map<String, String> files = new LinkedHashMap<>(listing.files());
        String text = files.get(name);
        files.put(name, Listing.tidy(text.substring(0, start) + text.substring(end)));
        return files;
    }
}
