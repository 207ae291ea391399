package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The second catalog here is only its marker. The upgrade drill in src/it/projects has two real ones. */
class TwoCatalogsTest {

    private static final URL CATALOG = location(KafkaCodecs.class);
    private static final URL RUNTIME = location(CodecRegistry.class);

    private final Path other;

    TwoCatalogsTest(@TempDir Path other) {
        this.other = other;
    }

    @Test
    void twoCatalogsAreAnErrorInEitherOrder() throws Exception {
        URL newer = catalog("wirecord-catalog-4.5");
        for (URL[] path : List.of(new URL[] {CATALOG, newer, RUNTIME}, new URL[] {newer, CATALOG, RUNTIME})) {
            Throwable error = assertThrows(
                            InvocationTargetException.class, () -> load(ClassLoader.getPlatformClassLoader(), path))
                    .getCause();
            assertEquals(
                    "dev.wirecord.error.DuplicateCodecException: the class path must have one Kafka catalog, but has "
                            + "wirecord-catalog and wirecord-catalog-4.5. Exclude the older one from the dependencies that bring it, such as wirecord-net",
                    String.valueOf(error));
        }
    }

    @Test
    void twoCopiesOfOneCatalogAreAccepted() throws Exception {
        assertEquals(
                "HeartbeatRequest",
                load(ClassLoader.getPlatformClassLoader(), CATALOG, catalog("wirecord-catalog"), RUNTIME));
    }

    @Test
    void aPluginMayHaveAnotherCatalogThanItsParent() throws Exception {
        try (URLClassLoader parent =
                new URLClassLoader(new URL[] {catalog("wirecord-catalog-4.5")}, ClassLoader.getPlatformClassLoader())) {
            assertEquals("HeartbeatRequest", load(parent, CATALOG, RUNTIME));
        }
    }

    private URL catalog(String artifact) throws IOException {
        Files.writeString(
                Files.createDirectories(other.resolve("META-INF/wirecord")).resolve("catalog"), artifact + "\n");
        return other.toUri().toURL();
    }

    private static Object load(ClassLoader parent, URL... path) throws Exception {
        try (URLClassLoader loader = new URLClassLoader(path, parent)) {
            Class<?> type = loader.loadClass(CodecRegistry.class.getName());
            Object registry = type.getMethod("load", ClassLoader.class).invoke(null, loader);
            Object codec = type.getMethod("request", int.class).invoke(registry, 12);
            return codec.getClass().getMethod("name").invoke(codec);
        }
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
