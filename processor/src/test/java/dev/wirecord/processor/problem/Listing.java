package dev.wirecord.processor.problem;

import dev.wirecord.processor.fixture.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a {@link ProblemFolder} that the page of diagnostics shows. Imports, {@code class Input}, stand-ins for
 * Jackson's annotations and the default {@code package-info.java} are never shown, and come from the folder.
 *
 * @param files the text of each file, by its path in the folder
 * @param options the processor's options, as in the folder's file
 */
record Listing(ProblemFolder folder, Map<String, String> files, List<String> options) {

    private static final Pattern CARET = Pattern.compile("(?m)^ *// *\\^ .*\\n?");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\\n");
    private static final Pattern WRAPPER =
            Pattern.compile("package org.example;\\s+class Input \\{\\n((?:(?!}).*\\n)*+)}\\s*");
    private static final Pattern STAND_IN =
            Pattern.compile("(?m)^(?: {4}@.*\\n)*? {4}@interface Json\\w+ \\{(?:.*}|(?s:.*?)\\n {4}})\\n");
    private static final Pattern BLOCK = Pattern.compile("(?ms)(?:^`([^`\\n]+)`:\\n\\n)?^```(\\w+)\\n(.*?)^```\\n");
    private static final String PACKAGE_INFO = "package-info.java";

    /** Returns all that can be shown of a folder. */
    static Listing of(ProblemFolder folder) {
        Map<String, String> files = new LinkedHashMap<>();
        Stream.concat(folder.inputs().stream(), folder.files().stream())
                .filter(file -> !isHidden(folder, file))
                .forEach(file -> files.put(name(folder, file), shown(file)));
        return new Listing(
                folder,
                files,
                allOptions(folder).filter(option -> option.startsWith("-A")).toList());
    }

    /** Parses the result of {@link #markdown}. */
    static Listing parse(ProblemFolder folder, String markdown) {
        Map<String, String> files = new LinkedHashMap<>();
        for (MatchResult block : BLOCK.matcher(markdown).results().toList()) {
            String name = block.group(1);
            if (name == null) {
                name = name(
                        folder,
                        folder.inputs().stream()
                                .filter(Listing::isWrapped)
                                .findFirst()
                                .orElseThrow());
            }
            files.put(name, block.group(3));
        }
        Listing all = new Listing(folder, files, of(folder).options);
        return all.withOptions(all.options.stream()
                .filter(option -> all.isImplied(option) || markdown.contains(quote(option)))
                .toList());
    }

    Listing withFiles(Map<String, String> newFiles) {
        return new Listing(folder, newFiles, options);
    }

    Listing withOptions(List<String> newOptions) {
        return new Listing(folder, files, newOptions);
    }

    String markdown() {
        StringBuilder text = new StringBuilder();
        files.forEach((name, content) -> {
            String language = name.endsWith(".java") ? "java" : name.endsWith(".json") ? "json" : "text";
            text.append(isWrapped(folder.path().resolve(name)) ? "" : "\n`" + name + "`:\n");
            text.append("\n```" + language + "\n" + content + "```\n");
        });
        String shown = options.stream()
                .filter(option -> !isImplied(option))
                .map(Listing::quote)
                .collect(Collectors.joining(" "));
        return text + (shown.isEmpty() ? "" : "\nOptions: " + shown + "\n");
    }

    /** Writes the listing into an empty directory, with what it needs to compile. */
    ProblemFolder writeTo(Path directory) throws IOException {
        for (Path file : folder.files()) {
            String name = name(folder, file);
            Path target = directory.resolve(name);
            Files.createDirectories(target.getParent());
            if (files.containsKey(name) || isWrapped(file)) {
                Files.writeString(target, complete(file, files.getOrDefault(name, "")));
            } else if (isHidden(folder, file) && !name.equals("options")) {
                Files.copy(file, target);
            }
        }
        Files.write(
                directory.resolve("options"),
                allOptions(folder)
                        .filter(option -> !option.startsWith("-A") || options.contains(option))
                        .toList());
        return new ProblemFolder(directory);
    }

    /** Returns whether the page's introduction says that a shown file brings this option. */
    private boolean isImplied(String option) {
        return (option.equals("-Awirecord.lock=${folder}/wire.lock") && files.containsKey("wire.lock"))
                || (option.equals("-Awirecord.schemas=${folder}")
                        && files.keySet().stream().anyMatch(name -> name.endsWith(".json")));
    }

    private static String quote(String option) {
        return "`" + option.replace("${folder}/", "").replace("${folder}", ".") + "`";
    }

    private static Stream<String> allOptions(ProblemFolder folder) {
        Path file = folder.path().resolve("options");
        return Files.exists(file) ? Folders.text(file).lines() : Stream.empty();
    }

    private static boolean isHidden(ProblemFolder folder, Path file) {
        String name = name(folder, file);
        return name.equals("options")
                || !isText(file)
                || Folders.text(file).startsWith("package com.fasterxml.")
                || (name.equals(PACKAGE_INFO)
                        && shown(file).equals("@KafkaSchemas\npackage org.example;\n")
                        && folder.files().stream()
                                .anyMatch(other -> other.toString().endsWith(".json")));
    }

    private static String shown(Path file) {
        String text = source(file);
        Matcher wrapper = WRAPPER.matcher(text);
        if (wrapper.matches()) {
            text = STAND_IN.matcher(wrapper.group(1))
                    .replaceAll("")
                    .stripTrailing()
                    .stripIndent();
        } else if (file.endsWith(PACKAGE_INFO)) {
            // The annotation is indented only to make room for the caret's comment.
            text = text.replaceAll("(?m)^/\\*\\*.*\\n|^ +(?=@)", "");
        }
        return tidy(text);
    }

    /** Removes the blank lines and line breaks that remain around deleted text. */
    static String tidy(String text) {
        String tidy = text.replaceAll("\\n{3,}", "\n\n")
                .replaceAll("\\{\\n\\n", "{\n")
                .replaceAll("\\n\\n(?= *})", "\n")
                .replaceAll("\\{\\s+}", "{}")
                .replaceAll("\\(\\n +(?=.*\\) \\{)", "(")
                .strip();
        return tidy.isEmpty() ? "" : tidy + "\n";
    }

    /** Reverses {@link #shown}. */
    private static String complete(Path file, String shown) {
        String imports = all(IMPORT, Folders.text(file));
        if (isWrapped(file)) {
            return "package org.example;\n" + imports + "class Input {\n" + shown + all(STAND_IN, source(file)) + "}\n";
        }
        Matcher declaration = Pattern.compile("(?m)^package .*\\n").matcher(shown);
        int start = declaration.find() ? declaration.end() : 0;
        return shown.substring(0, start) + imports + shown.substring(start);
    }

    private static String all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).collect(Collectors.joining());
    }

    private static boolean isWrapped(Path file) {
        return file.toString().endsWith(".java")
                && WRAPPER.matcher(source(file)).matches();
    }

    private static String source(Path file) {
        return IMPORT.matcher(CARET.matcher(Folders.text(file)).replaceAll("")).replaceAll("");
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
}
