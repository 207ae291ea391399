package org.example.frontend;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

/** The front end in a JVM of its own, without the test dependencies. It keeps its port and data when it restarts. */
final class FrontEndProcess implements AutoCloseable {
    static final int TIMEOUT_SECONDS = 120;

    private static final String HOST = "127.0.0.1";

    private final List<String> command = new ArrayList<>();
    private final Path output;
    private final int port;
    private Process process;
    private int starts;

    FrontEndProcess(Path directory, Class<?> main, String... jvmOptions) throws Exception {
        this(List.of(), directory, main, jvmOptions);
    }

    /** Starts the JVM through a launcher, which gets the java command as its arguments. */
    FrontEndProcess(List<String> launcher, Path directory, Class<?> main, String... jvmOptions) throws Exception {
        try (var free = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            port = free.getLocalPort();
        }
        output = directory.resolve("output.txt");
        String classPath = String.join(
                File.pathSeparator,
                "target/classes",
                "target/test-classes",
                Files.readString(Path.of("target/classpath")));
        command.addAll(launcher);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of(
                "-Xmx128m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                main.getName()));
        command.addAll(List.of(directory.resolve("data").toString(), HOST, Integer.toString(port)));
        start();
    }

    private void start() throws Exception {
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        starts++;
        await("the front end", () -> {
            assertTrue(process.isAlive(), output());
            return output().lines()
                            .filter(line -> line.startsWith("Listening on"))
                            .count()
                    == starts;
        });
    }

    void killAndRestart() throws Exception {
        close();
        start();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    String address() {
        return HOST + ":" + port;
    }

    /** Returns a client config with this bootstrap server, and more keys and values. */
    Map<String, Object> config(Object... keysAndValues) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", address()));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            config.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return config;
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.call()) {
            assertTrue(System.nanoTime() - deadline < 0, "timed out waiting for " + what);
            Thread.sleep(5);
        }
    }

    /** Kills the process, and waits for its end. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
