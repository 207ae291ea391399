package dev.wirecord.api;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The oldest supported version of each library, which the pom copies. */
final class OldestLibraries {

    private OldestLibraries() {}

    static List<Path> jars() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target/oldest-libraries"))) {
            return files.toList();
        }
    }

    /** Creates a class loader with only these libraries, and the jars or directories that contain the given classes. */
    static URLClassLoader loaderWith(Class<?>... types) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path jar : jars()) {
            urls.add(jar.toUri().toURL());
        }
        for (Class<?> type : types) {
            urls.add(type.getProtectionDomain().getCodeSource().getLocation());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
