package dev.wirecord.net.load;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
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
        Process process = new ProcessBuilder(command.stream()
                        .map(word -> word.replace("%1$d", "" + port).replace("%2$d", "" + broker))
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(new File("target", name.replace(' ', '-') + ".log"))
                .start();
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

    /** Returns the CPU time that the proxy has used so far. */
    double cpuSeconds() {
        return process == null
                ? 0
                : process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroy();
        }
    }
}
