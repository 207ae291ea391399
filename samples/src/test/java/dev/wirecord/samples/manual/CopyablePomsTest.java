package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the poms that the manual offers for copying. Our build replaces placeholders and installs unpublished
 * modules, so it would not notice that a copy fails.
 */
class CopyablePomsTest {

    private static final Pattern VERSIONED = Pattern.compile("<artifactId>([^<]+)</artifactId>\\s*<version>([^<]+)<");
    private static final String ROOT = Repository.read("pom.xml");
    private static final String BOM = Repository.read("src/lib/bom/pom.xml");
    private static final Map<Path, String> POMS = new TreeMap<>();

    /** Finds each pom that a page links to, runs Maven on, or shows in full. */
    @BeforeAll
    static void findPoms() throws IOException {
        for (Path page : MarkdownFiles.under(Repository.path(""))) {
            String text = Files.readString(page);
            for (String link : Page.matches("]\\(([^):]*pom\\.xml)\\)", text)) {
                add(page.resolveSibling(link).normalize());
            }
            for (String project : Page.matches("(?m)^cd (\\S+)\nmvn ", text)) {
                add(Repository.path(project + "/pom.xml"));
            }
            new Page(text)
                    .blocks("xml").stream()
                            .filter(block -> block.startsWith("<project"))
                            .forEach(block -> POMS.merge(page, block, String::concat));
        }
    }

    private static void add(Path pom) throws IOException {
        POMS.put(pom, Files.readString(pom));
    }

    static Set<Path> files() {
        return POMS.keySet();
    }

    @Test
    void findsLinkedBuiltAndShownPoms() {
        for (String file :
                List.of("src/it/projects/kotlin/pom.xml", "src/it/projects/gateway/pom.xml", "src/site/index.md")) {
            assertTrue(POMS.containsKey(Repository.path(file)), file + " is not in " + files());
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void hasNoPlaceholder(Path file) {
        assertEquals(List.of(), Page.matches("(@[\\w.-]+@)", POMS.get(file)), file.toString());
    }

    @ParameterizedTest
    @MethodSource("files")
    void usesOnlyPublishedModules(Path file) {
        for (String module : Page.matches("(<artifactId>wirecord-[^<]+</artifactId>)", POMS.get(file))) {
            assertTrue(BOM.contains(module), file + " uses the unpublished module " + module);
        }
    }

    /** Before 2024.3.2.2, IntelliJ IDEA ignores a managed version there, and silently runs no processor. */
    @ParameterizedTest
    @MethodSource("files")
    void givesTheProcessorPathAVersion(Path file) {
        for (String next : Page.matches("wirecord-processor</artifactId>\\s*(\\S+)", POMS.get(file))) {
            assertEquals("<version>${wirecord.version}</version>", next, file.toString());
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void hasTheVersionsOfTheRootPom(Path file) {
        // The reader's own artifacts have any version.
        String pom = POMS.get(file).replaceAll("(?s)<groupId>\\w+\\.example</groupId>.*?</artifactId>", "");
        for (MatchResult match : VERSIONED.matcher(pom).results().toList()) {
            String artifact = match.group(1);
            String version = match.group(2);

            assertEquals(rootVersion(artifact, version), resolve(version, pom), artifact + " in " + file);
        }
    }

    /** Returns the root pom's version of an artifact or, if it declares none, its value of the same property. */
    private static String rootVersion(String artifact, String version) {
        String declared = artifact.startsWith("wirecord-") ? "wirecord-parent" : artifact;
        for (MatchResult match : VERSIONED.matcher(ROOT).results().toList()) {
            if (match.group(1).equals(declared)) {
                return resolve(match.group(2), ROOT);
            }
        }
        assertTrue(
                version.startsWith("${"),
                artifact + " must be managed in the root pom, or use one of its version properties");
        return resolve(version, ROOT);
    }

    private static String resolve(String version, String pom) {
        if (!version.startsWith("${")) {
            return version;
        }
        String property = version.substring("${".length(), version.length() - 1);
        List<String> values = Page.matches("<" + Pattern.quote(property) + ">([^<]+)<", pom);
        assertEquals(1, values.size(), "definitions of " + property);
        return values.get(0);
    }
}
