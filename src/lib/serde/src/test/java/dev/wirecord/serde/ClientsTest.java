package dev.wirecord.serde;

import dev.wirecord.oracle.broker.SharedBroker;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link ClientPrograms} against a real broker, with the oldest and the newest supported Kafka release. */
@Tag("broker")
class ClientsTest {

    private static URLClassLoader olderKafka;

    @BeforeAll
    static void replaceKafkaJars() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String jar : List.of("kafka-clients.jar", "kafka-streams.jar")) {
            urls.add(Path.of("target/older-kafka", jar).toRealPath().toUri().toURL());
        }
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!new File(entry).getName().startsWith("kafka")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        olderKafka = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        olderKafka.close();
    }

    @ParameterizedTest
    @CsvSource({
        "3.9, produceAndConsume", "3.9, skipAForeignRecord", "3.9, restoreAStateStore",
        "4.4, produceAndConsume", "4.4, skipAForeignRecord", "4.4, restoreAStateStore"
    })
    void programPasses(String release, String program, @TempDir Path stateDirectory)
            throws ReflectiveOperationException {
        String bootstrapServers = SharedBroker.get().bootstrapServers();
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        ClassLoader loader = release.equals("3.9") ? olderKafka : previous;
        // Kafka loads configured classes with the context class loader.
        Thread.currentThread().setContextClassLoader(loader);
        try {
            Class<?> programs = loader.loadClass(ClientPrograms.class.getName());
            programs.getMethod(program)
                    .invoke(programs.getConstructor(String.class, String.class, Path.class)
                            .newInstance(bootstrapServers, release, stateDirectory));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }
}
