package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the class path with the packaged jar, in a real process. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
@Tag("slow")
class ClassPathIT {

    @TempDir
    private Path directory;

    @Test
    void loadsALibDirectoryThatAlsoHasBundledClasses() throws Exception {
        Path classes = directory.resolve("classes");
        Shop.compile(classes);
        // Fails to load if the user's Jackson takes precedence.
        Files.writeString(
                Files.createDirectories(classes.resolve("com/fasterxml/jackson/databind"))
                        .resolve("JsonNode.class"),
                "incompatible");
        Path lib = Files.createDirectory(directory.resolve("my lib"));
        Files.copy(Path.of("target/wirecord.jar"), lib.resolve("wirecord.jar"));
        Path bin = Path.of(System.getProperty("java.home"), "bin");
        run(0, "", bin + "/jar", "cf", lib + "/shop.jar", "-C", classes.toString(), ".");
        String launcher = "src/main/bin/wirecord";

        assertContains(run(0, lib + "/*", "sh", launcher, "schema", "Order", "--json"), "Item");
        assertContains(run(0, "missing", "sh", launcher, "-cp", lib + "/*:" + classes, "schema", "Order"), "Item");
        assertContains(
                run(0, "", bin + "/java", "-jar", "target/wirecord.jar", "schema", "Order", "-cp", lib + "/shop.jar"),
                "Item");
        assertContains(run(2, "missing", "sh", launcher, "apis"), "WIRECORD_CLASSPATH: missing does not exist");
    }

    private String run(int exitCode, String classPathVariable, String... command) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("WIRECORD_CLASSPATH", classPathVariable);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the command timed out");
            return new Run(process.exitValue(), Files.readString(output), "")
                    .expect(exitCode)
                    .out();
        } finally {
            process.destroyForcibly();
        }
    }
}
