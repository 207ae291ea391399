package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lock that a compilation gets without the option {@code wirecord.lock}. */
class DefaultLockTest {

    private static final String SOURCES = "app/src/main/java";
    private static final String CLASSES = "app/target/classes";

    @TempDir
    Path root;

    private void create(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), "");
    }

    private String compile(String sources, String classes, String components, String... options) throws IOException {
        Path source = Files.writeString(
                Files.createDirectories(root.resolve(sources).resolve("shop")).resolve("PayRequest.java"),
                "package shop; @dev.wirecord.annotation.KafkaMessage(apiKey = 1002) record PayRequest(%s) {}"
                        .formatted(components));
        // The fixture passes "none" unless there is an option of the lock.
        Workspace workspace =
                new Workspace(Files.createDirectories(root.resolve(classes))).withOption("-Awirecord.lock.mode=update");
        List.of(options).forEach(workspace::withOption);
        return workspace.compile(source);
    }

    private List<Path> locks() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".lock")).toList();
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            app/pom.xml,          app/src/main/java,            app/target/classes
            app/pom.xml,          app/target/generated-sources, app/target/classes
            app/pom.xml,          app/src/main/java,            out/app
            app/build.gradle.kts, app/src/main/java,            app/build/classes/java/main
            app/build.gradle,     app/src/main/java,            app/bin/main
            app/build.gradle,     app/src/main/java,            out/app
            build.gradle,         app/src/main/java,            app/build/classes/java/main
            """)
    void mainSourcesUseTheLockOfTheirModule(String buildFile, String sources, String classes) throws IOException {
        create("pom.xml");
        create(buildFile);

        assertEquals("", compile(sources, classes, "int price, int qty"));

        assertEquals(List.of(root.resolve("app/wire.lock")), locks());
        String log = compile(sources, classes, "int qty, int price");
        assertTrue(log.contains("error: [LockFieldMoved]"), log);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            app/src/test/java,      app/target/test-classes
            app/src/main/java,      app/target/test-classes
            app/src/jmh/java,       app/build/classes/java/jmh
            app/target/tmp/sources, app/target/tmp/classes
            sandbox/src/main/java,  sandbox/classes
            """)
    void otherSourcesGetNoLock(String sources, String classes) throws IOException {
        create("pom.xml");
        create("app/pom.xml");

        assertEquals("", compile(sources, classes, "int price"));

        assertEquals(List.of(), locks());
    }

    @Test
    void theOptionWins() throws IOException {
        create("app/pom.xml");
        Path stated = root.resolve("stated.lock");

        assertEquals("", compile(SOURCES, CLASSES, "int price", "-Awirecord.lock=none"));
        assertEquals("", compile(SOURCES, CLASSES, "long price", "-Awirecord.lock=" + stated));

        assertEquals(List.of(stated), locks());
    }

    @Test
    void theModeAppliesToTheDefaultLockAndNotToTests() throws IOException {
        create("app/pom.xml");
        String check = "-Awirecord.lock.mode=check";

        String log = compile(SOURCES, CLASSES, "int price", check);

        assertTrue(log.contains("error: [LockOutOfDate]"), log);
        assertEquals("", compile("app/src/test/java", "app/target/test-classes", "int price", check));
        assertEquals(List.of(), locks());
    }
}
