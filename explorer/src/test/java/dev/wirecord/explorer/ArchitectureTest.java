package dev.wirecord.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks the package layout of the explorer and of the views module, which share one package root. */
class ArchitectureTest {

    private static final String ROOT = "dev.wirecord.explorer.";
    private static final Path EXPLORER = Path.of("src/main/java/dev/wirecord/explorer");
    private static final Path VIEWS =
            Path.of(System.getProperty("wirecord.root"), "src/web/views").resolve(EXPLORER);
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([a-z0-9.]+)\\.([A-Z]\\w*)");
    private static final int MAX_FILES_PER_PACKAGE = 36;

    private static final List<Source> SOURCES = new ArrayList<>();

    /** A type name; packages of the explorer are relative to its root. */
    private record Type(String packageName, String name) {

        @Override
        public String toString() {
            return packageName + "." + name;
        }
    }

    private record Source(Path module, Type type, List<Type> imports, String text) {}

    @BeforeAll
    static void readSources() throws IOException {
        for (Path module : List.of(EXPLORER, VIEWS)) {
            try (Stream<Path> files = Files.walk(module)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String text = Files.readString(file);
                    String packageName =
                            module.relativize(file.getParent()).toString().replaceAll("[/\\\\]", ".");
                    List<Type> imports = IMPORT.matcher(text)
                            .results()
                            .map(found -> new Type(found.group(1).replace(ROOT, ""), found.group(2)))
                            .toList();
                    String name = file.getFileName().toString().replace(".java", "");
                    SOURCES.add(new Source(module, new Type(packageName, name), imports, text));
                }
            }
        }
    }

    @Test
    void packagesStaySmall() {
        Map<String, Long> sizes = SOURCES.stream()
                .collect(Collectors.groupingBy(source -> source.type().packageName(), Collectors.counting()));
        sizes.values().removeIf(files -> files <= MAX_FILES_PER_PACKAGE);

        assertEquals(Map.of(), sizes, "Split these packages by job");
    }

    @Test
    void noPackageIsInBothModules() {
        Set<String> shared = packages(source -> source.module().equals(EXPLORER));
        shared.retainAll(packages(source -> source.module().equals(VIEWS)));

        assertEquals(Set.of(), shared);
    }

    @Test
    void topLevelPackagesHaveNoCycles() {
        assertEquals(Map.of(), cycles(name -> name.equals("schemas.codec") ? name : name.replaceAll("\\..*", "")));
    }

    /** Released types must stay in {@code command} and {@code input}, so subpackages may import their parent. */
    @Test
    void subpackagesHaveNoCycles() {
        assertEquals(Map.of(), cycles(name -> name.contains(".") ? name : ""));
    }

    @Test
    void optionsAndTerminalOutputUseNoSubcommand() {
        Set<String> used = SOURCES.stream()
                .filter(source -> source.type().packageName().startsWith("command."))
                .flatMap(source -> source.imports().stream())
                .filter(type -> type.packageName().equals("command"))
                .map(Type::name)
                .collect(Collectors.toCollection(TreeSet::new));
        used.removeAll(Set.of("FittedWriter", "PathConverter", "StandardOutput"));

        assertEquals(Set.of(), used);
    }

    @Test
    void onlyCommandsUsePicocli() {
        assertEquals(Set.of("", "command", "command.option", "command.terminal"), packagesImporting("picocli"));
    }

    @Test
    void viewsOpenNoConnections() {
        Set<String> used = SOURCES.stream()
                .filter(source -> source.module().equals(VIEWS))
                .flatMap(source -> source.imports().stream())
                .map(Type::packageName)
                .filter(name -> name.startsWith("dev.wirecord.net"))
                .collect(Collectors.toSet());

        assertEquals(Set.of("dev.wirecord.net.capture", "dev.wirecord.net.internal.release"), used);
    }

    @Test
    void oneCodecServesAllSchemasWithoutRecords() {
        List<String> codecs = SOURCES.stream()
                .filter(source -> source.text().contains(" extends MessageCodec<"))
                .map(source -> source.type().toString())
                .toList();

        assertEquals(List.of("schemas.codec.SchemaCodec"), codecs);
        assertEquals(Set.of("schemas.codec"), packagesImporting("dev.wirecord.walk"));
    }

    @Test
    void theBrowserBuildCompilesOnlyItsOwnSources() throws IOException {
        String pom = Files.readString(Path.of(System.getProperty("wirecord.root"), "src/web/browser/pom.xml"));

        assertFalse(Pattern.compile("add-source|copy-resources|src/main/java|jte-maven-plugin")
                .matcher(pom)
                .find());
    }

    private static Set<String> packagesImporting(String prefix) {
        return packages(source ->
                source.imports().stream().anyMatch(type -> type.packageName().startsWith(prefix)));
    }

    private static Set<String> packages(Predicate<Source> filter) {
        return SOURCES.stream()
                .filter(filter)
                .map(source -> source.type().packageName())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the imports that lead into a cycle between groups of packages. The group "" is ignored. */
    private static Map<String, Set<String>> cycles(UnaryOperator<String> groupOf) {
        Map<String, Set<String>> left = new TreeMap<>();
        for (Source source : SOURCES) {
            String group = groupOf.apply(source.type().packageName());
            Set<String> imported = left.computeIfAbsent(group, any -> new TreeSet<>());
            source.imports().forEach(type -> imported.add(groupOf.apply(type.packageName())));
            imported.remove(group);
        }
        left.remove("");
        do {
            left.values().forEach(imported -> imported.retainAll(left.keySet()));
        } while (left.values().removeIf(Set::isEmpty));
        return left;
    }
}
