package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Runs a program with the jars of the oldest or the newest supported Kafka release. */
final class KafkaRelease {

    /** Calls a class that was loaded with the release's jars. */
    interface Program {
        void run(Class<?> loaded) throws ReflectiveOperationException;
    }

    private static ClassLoader older;

    private KafkaRelease() {}

    static void run(String release, Class<?> type, Program program) throws IOException, ReflectiveOperationException {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        ClassLoader loader = release.equals("3.9") ? older() : previous;
        for (String jar : List.of("kafka", "kafka-streams")) {
            try (InputStream in = loader.getResourceAsStream("kafka/" + jar + "-version.properties")) {
                Properties loaded = new Properties();
                loaded.load(in);
                assertTrue(loaded.getProperty("version").startsWith(release), loaded::toString);
            }
        }
        // Kafka loads configured classes with the context class loader.
        Thread.currentThread().setContextClassLoader(loader);
        try {
            program.run(loader.loadClass(type.getName()));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    private static synchronized ClassLoader older() throws IOException {
        if (older == null) {
            List<URL> urls = new ArrayList<>();
            for (String jar : List.of("kafka-clients.jar", "kafka-streams.jar", "kafka-streams-test-utils.jar")) {
                urls.add(Path.of("target/older-kafka", jar).toRealPath().toUri().toURL());
            }
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                if (!new File(entry).getName().startsWith("kafka")) {
                    urls.add(Path.of(entry).toUri().toURL());
                }
            }
            older = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        }
        return older;
    }
}
