package dev.wirecord.properties;

import com.google.testing.compile.Compilation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A schema that was changed compiles, or is refused at its place. Many are compiled at once, each in a package of its
 * own: what takes time is javac.
 */
@Tag("slow")
class SchemasTest {

    private static final int PACKAGES = 20;

    private static final List<String> SAMPLES =
            List.of("GateLog.json", "OpenGateRequest.json", "OpenGateResponse.json");

    /** The id of a problem, and the file that it is in. */
    private static final Pattern REFUSAL =
            Pattern.compile("\\[\\w+] (?:(?:\\w:)?/.*?/)?(\\w+\\.json)\\b.*", Pattern.DOTALL);

    private static final Pattern PACKAGE = Pattern.compile("\\bp\\d+\\b");

    @TempDir
    private Path folder;

    @Test
    void aChangedSchemaCompilesOrIsRefusedAtItsPlace() {
        check(3, ChangedText::of);
    }

    /** The deadline is that of every case, because javac takes most of the time. */
    @Test
    void aSchemaWithARepeatedPieceCompilesOrIsRejectedAtItsPlace() {
        check(1, ChangedText::withRepeatedPieceAndShortNames);
    }

    private void check(int cases, BiFunction<String, Random, String> change) {
        Cases.check(cases, each -> {
            Path root = Files.createTempDirectory(folder, "schemas");
            Map<String, String> changed = new TreeMap<>();
            for (int i = 0; i < PACKAGES; i++) {
                changed.put("p" + i, write(root.resolve("p" + i), each, change));
            }
            each.input("one of these", changed.values().toString());
            Set<String> accepted = new TreeSet<>(changed.keySet());
            accepted.removeAll(refused(each, changed, accepted, left -> Compilations.read(root, left)));
            // What is wrong with a package may hide that another lacks half of an API.
            while (!accepted.isEmpty()
                    && accepted.removeAll(
                            refused(each, changed, accepted, left -> Compilations.compile(root, left)))) {}
        });
    }

    private interface Compile {
        Compilation run(Collection<String> packages);
    }

    /** Writes the samples into a folder, one of them changed, and returns its text. */
    private static String write(Path folder, Case each, BiFunction<String, Random, String> change) throws IOException {
        Files.createDirectory(folder);
        String sample = each.of(SAMPLES);
        String apiKey = folder.getFileName().toString().replace("p", "10");
        for (String name : SAMPLES) {
            // An API has two halves, and what is no part of it needs no company.
            if (name.equals(sample) || (!sample.equals("GateLog.json") && !name.equals("GateLog.json"))) {
                Files.writeString(folder.resolve(name), text(name).replace("1000", apiKey));
            }
        }
        String changed = change.apply(text(sample).replace("1000", apiKey), each.random());
        // What UTF-8 has no bytes for becomes a question mark.
        Files.write(folder.resolve(sample), changed.getBytes(StandardCharsets.UTF_8));
        return changed;
    }

    private static String text(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/schemas", name));
    }

    /** The packages that were refused; fails unless each of them was refused at a schema. */
    private static Set<String> refused(Case each, Map<String, String> texts, Set<String> packages, Compile compile) {
        Compilation compilation;
        try {
            compilation = compile.run(packages);
        } catch (RuntimeException e) {
            for (String one : packages) {
                each.input("the schema", texts.get(one));
                compile.run(List.of(one));
            }
            throw e;
        }
        Set<String> refused = new TreeSet<>();
        List<String> strange = new ArrayList<>();
        for (Diagnostic<? extends JavaFileObject> problem : compilation.diagnostics()) {
            String message = problem.getMessage(Locale.ROOT);
            String file = problem.getSource() == null ? "" : problem.getSource().getName();
            Matcher name = PACKAGE.matcher(file);
            if (REFUSAL.matcher(message).matches() && file.endsWith("package-info.java") && name.find()) {
                refused.add(name.group());
            } else if (problem.getKind() == Diagnostic.Kind.ERROR && name.find()) {
                each.input("the schema", texts.get(name.group()));
                strange.add(problem.toString());
            }
        }
        if (!strange.isEmpty()) {
            throw new AssertionError(String.join("\n", strange));
        }
        if (refused.isEmpty() && compilation.status() == Compilation.Status.FAILURE) {
            throw new AssertionError(compilation.diagnostics());
        }
        return refused;
    }
}
