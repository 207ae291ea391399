package dev.wirecord.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;

/** Runs shell scripts in a project. A function that calls javac replaces Maven, which is too slow to start. */
abstract class LockScriptFixture {

    private static final String MAVEN = """
            mvn() (
                mode=update base=wire.lock
                for argument; do case $argument in -Dlock.mode=*) mode=${argument#*=} ;; -Dlock.base=*) base=${argument#*=} ;; esac; done
                "$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:only -processorpath "$CLASSPATH" -d "$(mktemp -d "$OUTPUT/XXXXXX")" \\
                    -Awirecord.lock=wire.lock -Awirecord.lock.mode="$mode" -Awirecord.lock.base="$base" Order.java
            )
            """;

    record Result(int status, String output) {}

    @TempDir
    Path project;

    @TempDir
    private Path output;

    void write(String components, String members) throws IOException {
        Files.writeString(
                project.resolve("Order.java"),
                "import dev.wirecord.annotation.*; @KafkaEvent record Order(" + components + ") { " + members + " }");
    }

    void assertPasses(String script) throws Exception {
        Result result = run(script);
        assertEquals(0, result.status, result.output);
    }

    Result run(String script) throws Exception {
        Path log = output.resolve("log.txt");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", MAVEN + script)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // A hook that runs the tests would otherwise point Git to its own repository.
        shell.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        shell.environment()
                .putAll(Map.of(
                        "JAVAC",
                                Path.of(System.getProperty("java.home"), "bin", "javac")
                                        .toString(),
                        "CLASSPATH", System.getProperty("java.class.path"),
                        "OUTPUT", output.toString(),
                        "TMPDIR", output.toString(),
                        "GIT_CONFIG_GLOBAL", "/dev/null",
                        "GIT_AUTHOR_NAME", "Test",
                        "GIT_AUTHOR_EMAIL", "test@example.com",
                        "GIT_COMMITTER_NAME", "Test",
                        "GIT_COMMITTER_EMAIL", "test@example.com"));
        Process process = shell.start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), script + " timed out");
        } finally {
            process.destroyForcibly();
        }
        return new Result(process.exitValue(), Files.readString(log));
    }
}
