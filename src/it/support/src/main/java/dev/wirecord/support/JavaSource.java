package dev.wirecord.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A Java source file, scanned as text. */
public record JavaSource(Path file, String text) {

    public static JavaSource read(Path file) {
        return new JavaSource(file, Repository.read(file));
    }

    /** Reads the source of a top-level test class of the module under test. */
    public static JavaSource ofTest(Class<?> type) {
        return read(Path.of("src/test/java", type.getName().replace('.', '/') + ".java"));
    }

    /** Reads all sources in a directory tree, and fails if there are none. */
    public static List<JavaSource> under(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            List<JavaSource> sources = files.filter(file -> file.toString().endsWith(".java"))
                    .map(JavaSource::read)
                    .toList();
            if (sources.isEmpty()) {
                throw new AssertionError(directory + " has no Java sources");
            }
            return sources;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file name without its extension. */
    public String name() {
        return file.getFileName().toString().replace(".java", "");
    }

    public String packageName() {
        return Page.matches("(?m)^package ([\\w.]+);", text).get(0);
    }

    /** Returns the qualified names of the imported types and static members. */
    public List<String> imports() {
        return Page.matches("(?m)^import (?:static )?([\\w.*]+)", text);
    }

    /** Returns the regions between {@code tag::name[]} and {@code end::name[]} comments, as {@link Page.Block} has code. */
    public List<String> examples() {
        return Page.matches("(?s)// tag::\\w+\\[]\n(.*?)\\s*// end::", text).stream()
                .map(String::stripIndent)
                .toList();
    }

    /** Returns the package of an import. */
    public static String packageOf(String imported) {
        return imported.replaceFirst("\\.[A-Z*].*", "");
    }

    /** Returns the other groups that each group of packages imports. */
    public static Map<String, Set<String>> dependencies(List<JavaSource> sources, UnaryOperator<String> groupOf) {
        Map<String, Set<String>> dependencies = new TreeMap<>();
        for (JavaSource source : sources) {
            String group = groupOf.apply(source.packageName());
            Set<String> imported = dependencies.computeIfAbsent(group, any -> new TreeSet<>());
            source.imports().forEach(name -> imported.add(groupOf.apply(packageOf(name))));
            imported.remove(group);
        }
        return dependencies;
    }

    /** Returns the dependencies that lead into a cycle between groups of packages. The group "" is ignored. */
    public static Map<String, Set<String>> cycles(List<JavaSource> sources, UnaryOperator<String> groupOf) {
        Map<String, Set<String>> left = dependencies(sources, groupOf);
        left.remove("");
        do {
            left.values().forEach(imported -> imported.retainAll(left.keySet()));
        } while (left.values().removeIf(Set::isEmpty));
        return left;
    }
}
