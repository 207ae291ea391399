package dev.wirecord.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rejects a class path with the catalogs of two Kafka releases. They have the same classes, so the order of the class path
 * would silently choose one.
 */
final class CatalogConflict {

    static final String PROVIDER = "dev.wirecord.kafka.KafkaCodecs";

    /** The resource in which each catalog has its artifact id. */
    private static final String MARKER = "META-INF/wirecord/catalog";

    private CatalogConflict() {}

    static boolean isCatalog(CodecProvider provider) {
        return provider.getClass().getName().equals(PROVIDER);
    }

    /** Checks the class path of a provider, if it is the catalog's. */
    static void check(CodecProvider provider) {
        ClassLoader loader = provider.getClass().getClassLoader();
        if (loader == null || !isCatalog(provider)) {
            return;
        }
        try {
            List<URL> markers = Collections.list(loader.getResources(MARKER));
            if (markers.size() < 2) {
                return;
            }
            // A plugin may have another catalog than its parent class loader.
            Set<String> inherited = new HashSet<>();
            if (loader.getParent() != null) {
                Collections.list(loader.getParent().getResources(MARKER)).forEach(url -> inherited.add(url.toString()));
            }
            Set<String> catalogs = new TreeSet<>();
            for (URL marker : markers) {
                if (!inherited.contains(marker.toString())) {
                    catalogs.add(read(marker));
                }
            }
            if (catalogs.size() > 1) {
                throw LookupErrors.severalCatalogs(catalogs);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + MARKER + " from the class path", e);
        }
    }

    private static String read(URL marker) throws IOException {
        URLConnection connection = marker.openConnection();
        // A cached connection would keep the jar open after its class loader is closed.
        connection.setUseCaches(false);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
