package dev.wirecord.processor.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Generates the manual's page of diagnostics from the problem folders; {@code -Dgoldens.update=true} rewrites it. */
class DiagnosticsPageTest {

    private static final int MAX_LINES = 40;
    private static final String HEAD = """
            # Diagnostics

            This page has every error, warning and note of the annotation processor, with a small source that causes it. It is generated from the processor's tests.

            An error fails the build, a warning fails it only with `-Werror`, and a note never does. `@SuppressWarnings("wirecord")` silences most warnings and notes, but none of the [wire lock](lock.md).

            The listings omit imports. Unless a listing names its file, it is inside `class Input` of the package `org.example`.
            """;

    @Test
    void thePageHasEveryDiagnostic() throws IOException {
        Path page = Repository.path("src/site/reference/diagnostics.md");
        String expected =
                HEAD + ProblemFolder.all().map(DiagnosticsPageTest::section).collect(Collectors.joining());
        if (Boolean.getBoolean("goldens.update")) {
            Files.writeString(page, expected);
        }

        assertTrue(
                expected.equals(Files.readString(page)), page + " is stale; run this test with -Dgoldens.update=true");
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> everyListingCausesItsDiagnostic(@TempDir Path directory) {
        return ProblemFolder.all()
                .map(folder -> dynamicTest(folder.id(), () -> {
                    Path copy = directory.resolve(folder.id());
                    Map<String, String> files = Listing.of(folder).files();
                    for (Path file : folder.files()) {
                        Path target = copy.resolve(folder.path().relativize(file));
                        String listed = files.get(
                                folder.path().relativize(file).toString().replace('\\', '/'));
                        Files.createDirectories(target.getParent());
                        Files.copy(file, target);
                        if (listed != null) {
                            Files.writeString(target, listed);
                        }
                    }
                    List<String> given = new ProblemFolder(copy).given(ToolProvider.getSystemJavaCompiler());
                    assertTrue(
                            given.stream().anyMatch(line -> line.contains("[" + folder.id() + "] ")), given.toString());
                    assertEquals(
                            List.of(),
                            given.stream()
                                    .filter(line -> line.matches(".*\\d ERROR [^\\[].*"))
                                    .toList());
                }));
    }

    private static String section(ProblemFolder folder) {
        Listing listing = Listing.of(folder);
        StringBuilder text = new StringBuilder("\n## " + folder.id() + "\n");
        listing.files().forEach((name, content) -> text.append(block(name, content)));
        String message = listing.message().replace(folder.path().toString().replace('\\', '/') + "/", "");
        return text + "\n```text\n" + listing.kind() + ": [" + folder.id() + "] " + message + "\n```\n";
    }

    private static String block(String name, String content) {
        if (name.equals("options")) {
            String options = content.lines()
                    .filter(option -> option.startsWith("-A"))
                    .map(option -> "`" + option.replace("${folder}/", "").replace("${folder}", ".") + "`")
                    .collect(Collectors.joining(" "));
            return options.isEmpty() ? "" : "\nOptions: " + options + "\n";
        }
        String text = content.replaceAll("(?m)^import .*\\n", "");
        String members = text.replaceFirst("(?s)^package org.example;\\s+class Input \\{\\n(.*)}\\n$", "$1");
        boolean isWrapped = !members.equals(text);
        String language = name.endsWith(".java") ? "java" : name.endsWith(".json") ? "json" : "text";
        List<String> lines = (isWrapped ? members.stripTrailing().stripIndent() : text)
                .replaceAll("\\n{3,}", "\n\n")
                .strip()
                .lines()
                .toList();
        return (isWrapped ? "" : "\n`" + name + "`:\n") + "\n```" + language + "\n"
                + lines.stream().limit(MAX_LINES).map(line -> line + "\n").collect(Collectors.joining())
                + (lines.size() > MAX_LINES ? "...\n" : "") + "```\n";
    }
}
