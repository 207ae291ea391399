package dev.wirecord;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([\\w.]+)");
    private static final Path COMPRESSION = SOURCES.resolve("dev/wirecord/compression");
    private static final Pattern LIBRARIES = Pattern.compile("(org\\.xerial|net\\.jpountz|com\\.github\\.luben)\\..*");
    // JSpecify's annotations are for the build; programs run without them.
    private static final Pattern ALLOWED = Pattern.compile("(java|dev\\.wirecord|org\\.jspecify\\.annotations)\\..*");

    @Test
    void everyPackageSaysWhatItIsFor() throws IOException {
        List<Path> packages = sources().map(Path::getParent).distinct().toList();

        assertFalse(packages.isEmpty());
        assertEquals(
                List.of(),
                packages.stream()
                        .filter(folder -> !Files.exists(folder.resolve("package-info.java")))
                        .toList());
    }

    @Test
    void theRuntimeImportsTheJdkAndItselfOnly() throws IOException {
        List<String> imports = sources()
                .filter(file -> !file.startsWith(COMPRESSION))
                .flatMap(ArchitectureTest::imports)
                .distinct()
                .toList();

        assertFalse(imports.isEmpty());
        assertEquals(
                List.of(),
                imports.stream()
                        .filter(name -> !ALLOWED.matcher(name).matches())
                        .toList());
    }

    /** Which packages a package may import; the only circles are in released API. */
    private static final Map<String, Set<String>> ARROWS = Map.ofEntries(
            Map.entry("codec", Set.of("error", "io", "schema", "type", "walk")),
            Map.entry("compression", Set.of("error", "io")),
            Map.entry(
                    "conversation",
                    Set.of("codec", "error", "explain", "frame", "io", "plan", "record", "rejection", "schema")),
            Map.entry(
                    "entity",
                    Set.of("codec", "conversation", "error", "explain", "frame", "io", "plan", "rejection", "schema")),
            Map.entry(
                    "explain", Set.of("codec", "error", "frame", "io", "logical", "record", "schema", "type", "walk")),
            Map.entry("frame", Set.of("codec", "error", "io", "schema", "type")),
            Map.entry("io", Set.of("error", "record", "type")),
            Map.entry("logical", Set.of("schema")),
            Map.entry("plan", Set.of("codec", "error", "frame", "io", "schema")),
            Map.entry("record", Set.of("compression", "error", "io")),
            Map.entry("rejection", Set.of("explain", "logical", "schema")),
            Map.entry("schema", Set.of("error", "logical", "type")),
            Map.entry("type", Set.of("error", "io")),
            Map.entry("walk", Set.of("error", "io", "logical", "schema", "type")));

    @Test
    void packagesImportWhatTheyMay() throws IOException {
        Map<String, Set<String>> found = new TreeMap<>();
        sources().forEach(file -> {
            String owner = file.getParent().getFileName().toString();
            imports(file)
                    .filter(name -> name.startsWith("dev.wirecord."))
                    .map(name -> name.split("\\.")[2])
                    .filter(name -> !name.equals(owner))
                    .forEach(name ->
                            found.computeIfAbsent(owner, any -> new TreeSet<>()).add(name));
        });

        assertEquals(new TreeMap<>(ARROWS), found);
    }

    @Test
    void onePackageKnowsTheLibrariesThatCompress() throws IOException {
        List<Path> users = sources()
                .filter(file ->
                        imports(file).anyMatch(name -> LIBRARIES.matcher(name).matches()))
                .map(Path::getParent)
                .distinct()
                .toList();

        assertEquals(List.of(COMPRESSION), users);
    }

    private static Stream<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES.resolve("dev/wirecord"))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        }
    }

    private static Stream<String> imports(Path source) {
        try {
            return IMPORT.matcher(Files.readString(source)).results().map(match -> match.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
