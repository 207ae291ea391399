package dev.wirecord.samples.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Checks the index of the manual, and the relative links of all Markdown files in the repository. */
class LinksTest {

    private static final Path ROOT = Repository.path("").toAbsolutePath().normalize();
    private static final Path INDEX = ROOT.resolve("src/site/index.md");

    @Test
    void theIndexOrTheArchitectureListsEveryPage() throws IOException {
        List<Path> unlisted = MarkdownFiles.under(INDEX.getParent());
        assertTrue(unlisted.remove(INDEX));
        links(INDEX).forEach(link -> unlisted.remove(target(INDEX, link)));
        Path architecture = ROOT.resolve("ARCHITECTURE.md");
        links(architecture).stream()
                .filter(link -> link.startsWith("src/site/design/"))
                .forEach(link -> unlisted.remove(target(architecture, link)));
        assertEquals(List.of(), unlisted, "pages to add to index.md, or design pages to add to ARCHITECTURE.md");
    }

    @Test
    void everyRelativeLinkAndAnchorResolves() throws IOException {
        List<Path> files = MarkdownFiles.under(ROOT);
        assertTrue(files.contains(INDEX));

        List<String> broken = new ArrayList<>();
        for (Path file : files) {
            for (String link : links(file)) {
                if (!resolves(file, link)) {
                    broken.add(ROOT.relativize(file) + ": " + link);
                }
            }
        }

        assertEquals(List.of(), broken);
    }

    private static boolean resolves(Path file, String link) throws IOException {
        Path target = target(file, link);
        int hash = link.indexOf('#');
        return Files.exists(target) && (hash < 0 || anchors(target).contains(link.substring(hash + 1)));
    }

    private static Path target(Path file, String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    private static List<String> links(Path file) throws IOException {
        String withoutCode = prose(file).replaceAll("`[^`\n]*`", "");
        return Page.matches("]\\((?![a-z]+:)([^)\\s]+)", withoutCode);
    }

    /** Returns the anchors of the headings, as GitHub derives them. */
    private static List<String> anchors(Path file) throws IOException {
        return Page.matches("(?m)^#+ (.+)", prose(file)).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    private static String prose(Path file) throws IOException {
        return Files.readString(file).replaceAll("(?ms)^ *```.*?^ *```", "");
    }
}
