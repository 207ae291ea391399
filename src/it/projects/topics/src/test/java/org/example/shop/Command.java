package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A run of the packaged command, with this project's jar as its class path. */
final class Command implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path output = Files.createTempFile(Path.of("target"), "command", ".txt");
    private final Process process;

    Command(String... arguments) throws IOException {
        List<String> line =
                new ArrayList<>(List.of("sh", System.getProperty("launcher"), "--class-path", "target/shop-1.0.jar"));
        line.addAll(List.of(arguments));
        process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Runs the command to its end and returns its output. */
    static String run(String... arguments) throws Exception {
        try (Command command = new Command(arguments)) {
            assertTrue(command.process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "the command timed out");
            String output = Files.readString(command.output);
            assertEquals(0, command.process.exitValue(), output);
            return output;
        }
    }

    /** Waits for output that matches, and returns the match. */
    String await(String regex) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            String text = Files.readString(output);
            Matcher matcher = Pattern.compile(regex).matcher(text);
            if (matcher.find()) {
                return matcher.group();
            }
            assertTrue(process.isAlive() && System.nanoTime() - deadline < 0, "no " + regex + " in " + text);
            Thread.sleep(50);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
