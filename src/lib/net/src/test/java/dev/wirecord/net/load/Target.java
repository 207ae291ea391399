package dev.wirecord.net.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One side of a measurement: the broker, or a proxy in front of it.
 *
 * @param prefix what clients put before a topic name; empty if the proxy adds the prefix itself
 * @param process the proxy, or null for the broker
 */
record Target(
        String name, int port, String prefix, @Nullable Process process) implements AutoCloseable {

    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

    /** Starts a proxy, in whose command {@code %1$d} is its port and {@code %2$d} the broker's, and waits until it listens. */
    static Target start(String name, List<String> command, int port, int broker, String prefix)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command.stream()
                        .map(word -> word.replace("%1$d", "" + port).replace("%2$d", "" + broker))
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(new File("target", name.replace(' ', '-') + ".log"));
        // The CPU time of a compiler thread that has ended could not be subtracted.
        builder.environment()
                .merge(
                        "JAVA_TOOL_OPTIONS",
                        "-XX:-UseDynamicNumberOfCompilerThreads",
                        (own, added) -> own + " " + added);
        Process process = builder.start();
        long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return new Target(name, port, prefix, process);
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    process.destroy();
                    throw new IOException(name + " did not listen within " + STARTUP_TIMEOUT, e);
                }
                Thread.sleep(100);
            }
        }
    }

    /** Returns the CPU time that the proxy has used so far, without that of the JIT, which runs for minutes. Requires Linux. */
    double cpuSeconds() throws IOException {
        if (process == null) {
            return 0;
        }
        long nanos = process.info().totalCpuDuration().orElseThrow().toNanos();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads) {
                nanos -= compilerNanos(thread);
            }
        }
        return nanos / 1e9;
    }

    private static long compilerNanos(Path thread) throws IOException {
        try {
            return Files.readString(thread.resolve("comm"), ISO_8859_1).matches("(?s)C[12] Compiler.*")
                    ? Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", -1)[0])
                    : 0;
        } catch (IOException e) {
            // A thread of a connection can end at any time.
            if (Files.exists(thread)) {
                throw e;
            }
            return 0;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
        }
    }
}
