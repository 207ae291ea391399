package org.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The sample's main class in a JVM of its own, with 256 MB of heap and of direct memory, and no test dependencies. */
record MainProcess(Process process, String bootstrapServers, Path log) implements AutoCloseable {

    private static final String READY = "Listening on ";

    /** Logs every failure, also those that the gateway throttles. */
    private static final String LOG_CONFIG = """
            handlers=java.util.logging.ConsoleHandler
            java.util.logging.ConsoleHandler.level=FINE
            dev.wirecord.level=FINE
            """;

    static MainProcess start(String name, List<Gateway.Route> routes, String... jvmOptions) throws IOException {
        Path log = Path.of("target", name + ".log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:MaxDirectMemorySize=256m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:ActiveProcessorCount=2",
                "-XX:TieredStopAtLevel=1",
                "-Djava.util.logging.config.file=" + Files.writeString(Path.of("target", "log.properties"), LOG_CONFIG),
                "-Djavax.net.ssl.keyStore=" + KeyStores.SHARED.keys("gateway"),
                "-Djavax.net.ssl.keyStorePassword=" + KeyStores.PASSWORD,
                "-Djavax.net.ssl.trustStore=" + KeyStores.SHARED.trusted(),
                "-Djavax.net.ssl.trustStorePassword=" + KeyStores.PASSWORD,
                "-cp",
                Path.of("target", "classes") + File.pathSeparator + Files.readString(Path.of("target", "classpath")),
                Main.class.getName(),
                "127.0.0.1:0"));
        // After the defaults, because the last value of a system property wins.
        command.addAll(command.indexOf("-cp"), List.of(jvmOptions));
        routes.forEach(route -> command.add(route.brokerId() + "=0="
                + route.broker().getHostString() + ":" + route.broker().getPort()));
        Process process =
                new ProcessBuilder(command).redirectError(log.toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        String ready = process.inputReader().readLine();
        assertTrue(ready != null && ready.startsWith(READY), ready + "\n" + Files.readString(log));
        return new MainProcess(process, ready.substring(READY.length()), log);
    }

    /** Kills the process, and waits for its end. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
