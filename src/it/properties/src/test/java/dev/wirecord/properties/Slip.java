package dev.wirecord.properties;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A mistake of unfinished work: it replaces one match of a pattern in one file. {@code $0} is the matched text. */
enum Slip {
    DROP_IMPORT(".java", "(?m)^import .*\n", ""),
    DROP_PACKAGE(".java", "(?<!import |static )\\b(?:java|dev)(?:\\.[a-z]+)+\\.(?=[A-Z])", ""),
    MISSING_TYPE(
            ".java",
            "(?<![@.\\w\"]|import |static |class |record |enum |interface )(?:\\w+\\.)*[A-Z][a-z]\\w*(?:<[\\w.,"
                    + " ]*>)?(?![\\w(\"]|\\.[A-Za-z])",
            "Missing",
            "missing.Type",
            "Missing<$0>",
            "Missing[]",
            "java.util.List<Missing<$0>>",
            "java.util.Map<$0, ? extends Missing<String>>",
            "java.util.Optional<Missing>",
            "Thread"),
    ADD_ANNOTATION(
            ".java",
            "(?m)^ *(?=[@\\w])(?!import |package |return |this|implements )",
            "@Deprecated ",
            "@Missing ",
            "@Missing(value = MISSING, type = Missing.class) ",
            "@lombok.Data ",
            "@SuppressWarnings(MISSING) ",
            "@SuppressWarnings(1) ",
            "@SuppressWarnings ",
            "@javax.annotation.processing.Generated(MISSING) ",
            "@com.fasterxml.jackson.annotation.JsonIgnore ",
            "@com.fasterxml.jackson.annotation.JsonProperty(MISSING) ",
            "@com.fasterxml.jackson.annotation.JsonProperty(\"-\") ",
            "@com.fasterxml.jackson.annotation.JsonAlias({MISSING, null}) ",
            "@com.fasterxml.jackson.annotation.JsonTypeName(1) ",
            "@dev.wirecord.annotation.KafkaCode ",
            "@dev.wirecord.annotation.KafkaCode(7) ",
            "@dev.wirecord.annotation.KafkaEnum ",
            "@dev.wirecord.annotation.KafkaEvent ",
            "@dev.wirecord.annotation.KafkaEvent(byName = true) ",
            "@dev.wirecord.annotation.KafkaField ",
            "@dev.wirecord.annotation.KafkaMessage ",
            "@dev.wirecord.annotation.KafkaName(\"\") ",
            "@dev.wirecord.annotation.KafkaRetired ",
            "@dev.wirecord.annotation.KafkaStruct(name = \"Renamed\") ",
            "@dev.wirecord.annotation.KafkaUnknown ",
            "@dev.wirecord.annotation.KafkaValue "),
    // Unlike other annotations, this one becomes a part of the type, which generated code repeats.
    ADD_NULLABLE(
            ".java",
            "(?<![.\\w]|(?:import|package|return|throws) )(?=(?:boolean|byte|short|int|long|float|double|[A-Z]\\w*)"
                    + "(?:<[\\w<>, ]*>|\\[])? [a-z]\\w*[,;)])",
            "@org.jspecify.annotations.Nullable "),
    ADD_ATTRIBUTE(
            ".java",
            "(?<=@Kafka(?:Message|Event|Field|Struct)\\()",
            "name = \"\", ",
            "name = \"a\\0\", ",
            "versions = \"32767\", ",
            "versions = \"32766+\", ",
            "tag = 2147483647, ",
            "tagged = \"\", ",
            "defaultValue = \"null\", ",
            "absent = \"\", ",
            "after = \"missing\", ",
            "adapter = Missing.class, ",
            "adapter = int.class, ",
            "adapters = {String[].class, void.class}, ",
            "copyOf = \"\\0\", ",
            "byName = true, ",
            "missing = 1, "),
    // It leaves no trailing comma, on which ecj 3.47 crashes also without any processor.
    DROP_ATTRIBUTE(
            ".java", "(?<=\\()\\w+ = (?:\"[^\"]*\"|[\\w.]+)(?:, |(?=\\)))|, \\w+ = (?:\"[^\"]*\"|[\\w.]+)(?=[,)])", ""),
    BREAK_VALUE(
            ".java",
            "(?<=[(,] ?\\w{1,30} = |@\\w{1,30}\\()(?:\"[^\"]*\"|\\{[^}]*}|[\\w.-]+)(?=[,)])",
            "\"\"",
            "\" \"",
            "\"32767\"",
            "\"0-32767\"",
            "\"a\\0\"",
            "\"x\"",
            "0",
            "-1",
            "100000",
            "1.5",
            "'c'",
            "true",
            "null",
            "{}",
            "{$0, MISSING}",
            "@Deprecated",
            "MISSING",
            "Missing.VALUE",
            "Thread.State.NEW",
            "Missing.class",
            "String.class"),
    DROP_FIELD(".java", "(?m)^ {8}[@\\w].* \\w+,\n|^ {4}public [^(=]*;\n", ""),
    BREAK_SCHEMA(
            ".json",
            "(?<=: )(?:\"[^\"]*\"|\\d+)",
            "\"\"",
            "\"a\\u0000\"",
            "\"32767\"",
            "\"int\"",
            "\"[]\"",
            "-1",
            "null"),
    DROP_LOCK_LINES(Project.LOCK, "(?m)^(?: +(?:\"|-?\\d+ = ).*\n)+|^ .*\n", ""),
    BREAK_LOCK_TYPE(
            Project.LOCK, "(?m)(?<=^ {2,20}\\w{1,40} )(?:\\[])?\\w+(?= \\d)", "int128", "[]int128", "struct", "bool"),
    ADD_LOCK_LINE(
            Project.LOCK,
            "(?m)^(?= {2}\\w+ )",
            "  Gone int128 1+ tag 99999 nullable 1+ removed default null\n",
            "  Gone string 1+ tag 99999 nullable 1+ removed as enum default null\n",
            "  Gone int8 0+ as enum\n",
            "  Gone string 0+ as enum\n",
            "  Gone struct 0+ tag 99999 as union\n");

    private final String suffix;
    private final Pattern pattern;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is unmodifiable
    private final List<String> replacements;

    Slip(String suffix, String pattern, String... replacements) {
        this.suffix = suffix;
        this.pattern = Pattern.compile(pattern);
        this.replacements = List.of(replacements);
    }

    /** Returns the project with this slip in one of the application's files; empty if that file has no place for it. */
    Optional<Project> apply(Project project, Case each) {
        List<String> paths = project.paths("").stream()
                .filter(path ->
                        path.endsWith(suffix) && !path.startsWith(Project.BASE) && !path.startsWith(Project.LIBRARY))
                .toList();
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        String path = each.of(paths);
        String text = project.text(path);
        List<MatchResult> matches = pattern.matcher(text).results().toList();
        if (matches.isEmpty()) {
            return Optional.empty();
        }
        MatchResult match = each.of(matches);
        String replacement = each.of(replacements).replace("$0", match.group());
        String changed = text.substring(0, match.start()) + replacement + text.substring(match.end());
        // The hash would reject most edits of a lock, and its own error advises deleting it.
        return Optional.of(
                project.with(path, path.equals(Project.LOCK) ? changed.replaceAll("(?m)^ *hash .*\n", "") : changed));
    }

    /** Returns the project with the first form of this slip at every place in the application. */
    Project applyEverywhere(Project project) {
        Project changed = project;
        for (String path : project.paths(Project.APP)) {
            changed = changed.with(path, pattern.matcher(project.text(path)).replaceAll(replacements.get(0)));
        }
        return changed;
    }
}
