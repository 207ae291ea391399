package dev.wirecord.explorer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the package layout of the explorer and of the views module, which share one package root. */
class ArchitectureTest {

    private static final String ROOT = "dev.wirecord.explorer";
    private static final String DIRECTORY = "src/main/java/dev/wirecord/explorer";
    private static final List<JavaSource> EXPLORER = JavaSource.under(Path.of(DIRECTORY));
    private static final List<JavaSource> VIEWS = JavaSource.under(Repository.path("src/web/views/" + DIRECTORY));
    private static final List<JavaSource> SOURCES =
            Stream.concat(EXPLORER.stream(), VIEWS.stream()).toList();
    private static final int MAX_FILES_PER_PACKAGE = 36;

    @Test
    void packagesStaySmall() {
        Map<String, Long> sizes =
                SOURCES.stream().collect(Collectors.groupingBy(JavaSource::packageName, Collectors.counting()));
        sizes.values().removeIf(files -> files <= MAX_FILES_PER_PACKAGE);

        assertEquals(Map.of(), sizes, "Split these packages by job");
    }

    @Test
    void noPackageIsInBothModules() {
        Set<String> shared = packages(EXPLORER.stream());
        shared.retainAll(packages(VIEWS.stream()));

        assertEquals(Set.of(), shared);
    }

    @Test
    void topLevelPackagesHaveNoCycles() {
        assertEquals(Map.of(), cycles(name -> name.equals("schemas.codec") ? name : name.replaceAll("\\..*", "")));
    }

    /** Subpackages may import their parent, which has the types that they share. */
    @Test
    void subpackagesHaveNoCycles() {
        assertEquals(Map.of(), cycles(name -> name.contains(".") ? name : ""));
    }

    @Test
    void optionsAndTerminalOutputUseNoSubcommand() {
        Set<String> used = SOURCES.stream()
                .filter(source -> source.packageName().startsWith(ROOT + ".command."))
                .flatMap(source -> source.imports().stream())
                .filter(name -> JavaSource.packageOf(name).equals(ROOT + ".command"))
                .map(name -> relative(name).split("\\.", -1)[1])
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
        Set<String> used = VIEWS.stream()
                .flatMap(source -> source.imports().stream())
                .map(JavaSource::packageOf)
                .filter(name -> name.startsWith("dev.wirecord.net"))
                .collect(Collectors.toSet());

        assertEquals(Set.of("dev.wirecord.net.capture", "dev.wirecord.net.internal.release"), used);
    }

    @Test
    void oneCodecServesAllSchemasWithoutRecords() {
        List<String> codecs = SOURCES.stream()
                .filter(source -> source.text().contains(" extends MessageCodec<"))
                .map(source -> relative(source.packageName()) + "." + source.name())
                .toList();

        assertEquals(List.of("schemas.codec.SchemaCodec"), codecs);
        assertEquals(Set.of("schemas.codec"), packagesImporting("dev.wirecord.walk"));
    }

    @Test
    void theBrowserBuildCompilesOnlyItsOwnSources() {
        String pom = Repository.read("src/web/browser/pom.xml");

        assertFalse(Pattern.compile("add-source|copy-resources|src/main/java|jte-maven-plugin")
                .matcher(pom)
                .find());
    }

    private static Set<String> packagesImporting(String prefix) {
        return packages(
                SOURCES.stream().filter(source -> source.imports().stream().anyMatch(name -> name.startsWith(prefix))));
    }

    private static Set<String> packages(Stream<JavaSource> sources) {
        return sources.map(source -> relative(source.packageName())).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Set<String>> cycles(UnaryOperator<String> groupOf) {
        return JavaSource.cycles(SOURCES, name -> groupOf.apply(relative(name)));
    }

    private static String relative(String name) {
        return name.equals(ROOT) ? "" : name.replace(ROOT + ".", "");
    }
}
