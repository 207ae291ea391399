package dev.wirecord.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that every published jar has the licences and notices of what it bundles. wirecord.jar bundles all of those libraries, so
 * its THIRD-PARTY.md is the list for the other jars too.
 */
class LicensesIT {

    private record Library(String location, List<String> files) {}

    private static final Path COMMAND = Repository.path("explorer/target/wirecord.jar");

    /** These are not in wirecord.jar. */
    private static final String PROCESSOR_SCHEMAS = "dev/wirecord/processor/kafka/message/";

    private static final List<Path> MODULE_JARS = Page.matches(
                    "<dependency>\\s*<groupId>dev.wirecord</groupId>\\s*<artifactId>(wirecord-[a-z]+)<",
                    Repository.read("src/lib/bom/pom.xml"))
            .stream()
            .map(LicensesIT::onClassPath)
            .toList();

    @AutoClose
    private final ZipFile command;

    private final List<Library> libraries;

    LicensesIT() throws IOException {
        command = new ZipFile(COMMAND.toFile());
        libraries = read(command, "META-INF/THIRD-PARTY.md")
                .lines()
                .filter(line -> line.startsWith("| "))
                .skip(1)
                .map(line -> line.split(" *\\| *", -1))
                .flatMap(cells -> Stream.of(cells[2].split(" ", -1))
                        .map(location -> new Library(location, List.of(cells[4].split(" ", -1)))))
                .toList();
    }

    static Stream<Path> jars() {
        assertFalse(MODULE_JARS.isEmpty());
        Stream<Path> selfContained = MODULE_JARS.stream()
                .map(jar -> Path.of(jar.toString().replaceFirst("\\.jar$", "-all.jar")))
                .filter(Files::exists);
        return Stream.concat(Stream.of(COMMAND), Stream.concat(MODULE_JARS.stream(), selfContained));
    }

    @ParameterizedTest
    @MethodSource("jars")
    void everyFileIsOursOrBelongsToAListedLibrary(Path path) throws IOException {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            List<String> unlisted = contents(jar).stream()
                    .filter(name -> libraries.stream().noneMatch(library -> name.startsWith(library.location())))
                    .filter(name -> !isOurs(name) && !name.startsWith(PROCESSOR_SCHEMAS))
                    .toList();

            assertEquals(List.of(), unlisted, "add their library to META-INF/THIRD-PARTY.md");
        }
    }

    @ParameterizedTest
    @MethodSource("jars")
    void everyJarHasTheNoticesOfWhatItBundles(Path path) throws IOException {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            // Compared by text, because shading merges files of the same name.
            String notices = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("META-INF/.*(LICENSE|NOTICE)(\\.txt)?"))
                    .map(name -> read(jar, name))
                    .collect(Collectors.joining());
            List<String> contents = contents(jar);
            List<String> missing = libraries.stream()
                    .filter(library -> contents.stream().anyMatch(name -> name.startsWith(library.location())))
                    .flatMap(library -> library.files().stream())
                    .filter(file -> !notices.contains(read(command, "META-INF/" + file)))
                    .toList();

            assertEquals(List.of(), missing, path.getFileName() + " must have the text of these files");
            assertEquals(Repository.read("LICENSE"), read(jar, "META-INF/LICENSE"));
        }
    }

    @ParameterizedTest
    @MethodSource("jars")
    void onlyTheProcessorHasItsSchemasAndItCreditsKafka(Path path) throws IOException {
        try (ZipFile jar = new ZipFile(path.toFile())) {
            boolean hasSchemas = contents(jar).stream().anyMatch(name -> name.startsWith(PROCESSOR_SCHEMAS));

            assertEquals(path.equals(onClassPath("wirecord-processor")), hasSchemas);
            if (hasSchemas) {
                assertTrue(read(jar, "META-INF/NOTICE").contains("META-INF/kafka"));
                assertTrue(read(jar, "META-INF/kafka/NOTICE").startsWith("Apache Kafka"));
                assertTrue(read(jar, "META-INF/kafka/LICENSE").contains("Apache License"));
            }
        }
    }

    @Test
    void everyListedLibraryIsBundledWithItsLicence() {
        for (Library library : libraries) {
            assertNotNull(command.getEntry(library.location()), library.location());
            for (String file : library.files()) {
                assertFalse(read(command, "META-INF/" + file).isBlank(), file);
            }
        }
        assertTrue(read(command, "META-INF/LICENSE").contains("Apache License"));
        assertTrue(read(command, "META-INF/licenses/scram-client/LICENSE").contains("OnGres"));
        assertTrue(read(command, "META-INF/licenses/kafka-older/NOTICE").contains("Apache Kafka"));
    }

    @Test
    void everyListedLibraryHasAVersion() {
        List<String> sources = Page.matches("(?m)\\| ([^|]+) \\|$", read(command, "META-INF/THIRD-PARTY.md"));

        assertEquals("source artifact", sources.get(0));
        for (String source : sources.subList(1, sources.size())) {
            if (source.startsWith("see ")) {
                assertNotNull(command.getEntry(source.replace("see ", "META-INF/")), source);
            } else {
                assertTrue(source.matches("[\\w.]+:[\\w-]+:\\d[\\w.-]*"), source);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4-java", "picocli", "snappy-java", "zstd-jni"})
    void theListedVersionIsTheOneThatMavenResolved(String artifact) {
        String version = onClassPath(artifact).getParent().getFileName().toString();

        assertTrue(read(command, "META-INF/THIRD-PARTY.md").contains(":" + artifact + ":" + version + " |"), version);
    }

    /** Lists the classes and resources of a jar, by the names that they have in wirecord.jar. */
    private static List<String> contents(ZipFile jar) {
        return jar.stream()
                .filter(entry -> !entry.isDirectory())
                .map(entry -> entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""))
                .map(name -> name.replace("dev/wirecord/console/internal/jackson/", "com/fasterxml/jackson/"))
                .map(name -> name.replace("dev/wirecord/console/internal/commons/", "org/apache/commons/"))
                .filter(name -> !name.startsWith("META-INF/"))
                .toList();
    }

    /** Looks for the source, because relocated classes and unpacked resources are in our packages too. */
    private static boolean isOurs(String name) {
        String directory = name.substring(0, name.lastIndexOf('/') + 1);
        String source = name.endsWith(".class")
                ? ("java/" + directory).replace("java/dev/wirecord/explorer/template/", "jte/")
                : "resources/" + name;
        return MODULE_JARS.stream().anyMatch(jar -> Files.exists(jar.resolveSibling("../src/main/" + source)));
    }

    private static Path onClassPath(String artifact) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(entry -> entry.getFileName().toString().matches(artifact + "-\\d.*\\.jar"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the jar of " + artifact + " must be on the class path"));
    }

    private static String read(ZipFile jar, String name) {
        ZipEntry entry = jar.getEntry(name);
        assertNotNull(entry, name);
        try {
            return new String(jar.getInputStream(entry).readAllBytes(), UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
