package dev.wirecord.processor;

import static dev.wirecord.processor.fixture.Sources.message;
import static dev.wirecord.processor.fixture.Sources.source;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.Folders;
import dev.wirecord.processor.fixture.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Build tools compile main sources and tests with the same arguments, which are meant for the main sources. */
class TestSourcesTest {

    @TempDir
    Path folder;

    private Workspace workspace(String name) throws IOException {
        return new Workspace(Files.createDirectories(folder.resolve(name)))
                .withOption("-Werror")
                .withOption("-Awirecord.lock=" + folder.resolve("wire.lock"))
                .withOption("-Awirecord.provider=org.example.Codecs");
    }

    private static List<String> messages(Workspace workspace) {
        return CodecRegistry.load(workspace.classLoader()).entries().stream()
                .map(CodecEntry::name)
                .sorted()
                .toList();
    }

    /** Where Maven and Gradle put tests, and a folder that looks like any other. */
    @ParameterizedTest
    @ValueSource(strings = {"target/test-classes", "build/classes/java/integrationTest", "build/classes/java/jmh"})
    void testsSeeAllMessagesAndLockNone(String tests) throws IOException {
        Workspace main = workspace("main");
        Workspace test = workspace(tests).with(main);
        for (int i = 0; i < 2; i++) {
            assertEquals("", main.compile(message("org.example.Shipped", "int id")));
            String locked = Folders.text(folder.resolve("wire.lock"));
            String log = test.compile(message("org.example.Probe", "int id"));
            // Any other folder could be that of a module whose messages have moved.
            assertTrue(
                    tests.endsWith("jmh")
                            ? log.contains("Note: [LockNotApplied]") && !log.contains("error")
                            : log.isEmpty(),
                    log);
            assertEquals(List.of("Probe", "Shipped"), messages(test));
            assertEquals(List.of("Shipped"), messages(main));
            assertEquals(locked, Folders.text(folder.resolve("wire.lock")));
        }
        assertTrue(Files.exists(folder.resolve("main/org/example/Codecs.class")));
    }

    @Test
    void testsOfMainSourcesWithoutMessagesLockNothing() throws IOException {
        assertEquals("", workspace("target/test-classes").compile(message("org.example.Probe", "int id")));
        assertFalse(Files.exists(folder.resolve("wire.lock")));
    }

    @Test
    void testsMayHaveAProviderAndALockOfTheirOwn() throws IOException {
        Files.writeString(folder.resolve("wire.lock"), """
                org.example.Probe: data, versions 0, flexible none
                  Id int32 0+
                """);
        Workspace test = workspace("target/test-classes");
        assertEquals("", test.compile(message("org.example.Probe", "int id")));
        assertTrue(Files.exists(folder.resolve("target/test-classes/org/example/Codecs.class")));
        String log = test.compile(message("org.example.Probe", "long id"));
        assertTrue(log.contains("[LockFieldChanged]"), log);
    }

    @Test
    void testsWithoutMessagesTakeTheOptions() throws IOException {
        assertEquals("", workspace("target/test-classes").compile(source("org.example.PlainTest", """
                class PlainTest {
                    @Override
                    public String toString() {
                        return "";
                    }
                }
                """)));
    }

    @Test
    void theModuleThatTestsArePatchedIntoNeedNotProvideTheirs() throws IOException {
        String modules = Compilations.classPath().stream().map(File::toString).collect(joining(File.pathSeparator));
        Path declaration = write("module/module-info.java", """
                module org.example {
                    requires dev.wirecord.runtime;
                    requires static dev.wirecord.annotation;

                    provides dev.wirecord.codec.CodecProvider with
                            org.example.Codecs;
                }
                """);
        Path shipped = write("module/org/example/Shipped.java", text("Shipped"));
        Workspace main = workspace("main").withOption("--module-path").withOption(modules);
        assertEquals("", main.compile(declaration, shipped));

        Path probe = write("tests/org/example/Probe.java", text("Probe"));
        Workspace test = workspace("target/test-classes")
                .withOption("--module-path")
                .withOption(modules + File.pathSeparator + folder.resolve("main"))
                .withOption("--patch-module")
                .withOption("org.example=" + folder.resolve("tests"));
        assertEquals("", test.compile(probe));
        assertTrue(Files.exists(folder.resolve("target/test-classes/org/example/ProbeCodecProvider.class")));
    }

    private static String text(String name) throws IOException {
        return message("org.example." + name, "int id").getCharContent(true).toString();
    }

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
