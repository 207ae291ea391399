package dev.wirecord.processor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Compilations;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * javac compares each resource that a processor requests with every file that has been generated so far. A request for each
 * message would therefore make the build time quadratic.
 */
class FilerRequestsTest {

    @Test
    void theNumberOfRequestsDoesNotDependOnTheMessages(@TempDir Path one, @TempDir Path many) throws IOException {
        assertEquals(requests(one, 1), requests(many, 5), "in a clean build");
        assertEquals(requests(one, 1), requests(many, 5), "in a rebuild");
    }

    private static int requests(Path directory, int events) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            sources.add(Files.writeString(
                    directory.resolve("Order" + i + ".java"),
                    "package shop; @dev.wirecord.annotation.KafkaEvent(byName = false) public record Order" + i
                            + "(int count) {}"));
        }
        List<String> requested = new ArrayList<>();
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = javac.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            files.setLocation(StandardLocation.CLASS_PATH, Compilations.classPath());
            for (StandardLocation output : List.of(StandardLocation.CLASS_OUTPUT, StandardLocation.SOURCE_OUTPUT)) {
                files.setLocationFromPaths(output, List.of(Files.createDirectories(directory.resolve(output.name()))));
            }
            var recording = new ForwardingJavaFileManager<>(files) {
                @Override
                public FileObject getFileForOutput(
                        Location location, String packageName, String relativeName, FileObject sibling)
                        throws IOException {
                    requested.add(relativeName);
                    return super.getFileForOutput(location, packageName, relativeName, sibling);
                }
            };
            StringWriter log = new StringWriter();
            var task = javac.getTask(
                    log,
                    recording,
                    null,
                    List.of(Compilations.NO_LOCK),
                    null,
                    files.getJavaFileObjectsFromPaths(sources));
            task.setProcessors(Compilations.processors());
            assertTrue(task.call(), log::toString);
        }
        assertTrue(requested.contains("wirecord-unfinished.txt"), requested::toString);
        return requested.size();
    }
}
