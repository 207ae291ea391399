package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomSiteTest {

    @TempDir
    private Path pages;

    @Test
    void hasOnlyCustomMessagesAndNoBrokenLinks(@TempDir Path classes) throws IOException {
        Shop.compile(classes);
        Run.of("site", "--custom-only", "-cp", classes.toString(), "-o", pages.toString())
                .expect(0);

        Set<String> names = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(pages, "*.html")) {
            for (Path file : files) {
                names.add(file.getFileName().toString().replace(".html", ""));
                String html = Files.readString(file);
                assertFalse(html.contains("APIs"), file::toString);
                Pattern.compile("(?:href|src|action)=\"(?!https:)([^\"#]+)")
                        .matcher(html)
                        .results()
                        .forEach(link -> assertTrue(Files.exists(pages.resolve(link.group(1))), link.group()));
            }
        }
        assertEquals(Set.of("index", "search", "explain", "Order", "Order-v0", "Order-v1", "Order-versions"), names);
        assertContains(Files.readString(pages.resolve("search.html")), ">status<");
        assertFalse(Files.readString(pages.resolve("assets/schemas.js")).contains("ProduceRequest"));
    }

    @Test
    @Tag("slow")
    void aMessageNamedLikeAnApiStaysSeparate(@TempDir Path classes) throws IOException {
        Shop.compile(classes, "Heartbeat");
        Run.of("site", "-cp", classes.toString(), "-o", pages.toString()).expect(0);

        assertContains(Files.readString(pages.resolve("Heartbeat-v1.html")), "GenerationId");
        assertContains(Files.readString(pages.resolve("Heartbeat-data-v1.html")), "PAID");
        assertContains(
                Run.of("schema", "shop.Heartbeat", "-cp", classes.toString())
                        .expect(0)
                        .out(),
                "PAID");
    }

    @Test
    void failsWithoutCustomMessages() {
        assertContains(
                Run.of("site", "--custom-only", "-o", pages.toString())
                        .expect(2)
                        .err(),
                "no custom messages",
                "--class-path");
        assertFalse(Files.exists(pages.resolve("index.html")));
    }
}
