package dev.wirecord.processor.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schema files of Kafka's requests and responses, which are in the processor's jar. Thread-safe. */
public final class BundledSchemas {

    // Not Kafka's own path, where the files would hide those of kafka-clients on a class path.
    private static final String DIRECTORY = "dev/wirecord/processor/kafka/message/";

    private static final Pattern REQUEST_FILE = Pattern.compile(Pattern.quote(DIRECTORY) + "(\\w+)Request\\.json");

    // Not a JSON parser, because a custom API with a low key must compile without jackson-core, and without a note.
    private static final Pattern API_KEY = Pattern.compile("\"apiKey\"\\s*:\\s*(\\d+)");

    private static @Nullable Map<Integer, String> apiNames;

    private BundledSchemas() {}

    /** Returns the JSON text of one of Kafka's messages, such as {@code FetchRequest}. */
    public static String text(String messageName) {
        try (InputStream in = BundledSchemas.class.getResourceAsStream(resource(messageName))) {
            return new String(requireNonNull(in, messageName).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the name of Kafka's API with a key, such as {@code Fetch} for 1. */
    static synchronized Optional<String> apiName(int apiKey) {
        if (apiNames == null) {
            apiNames = readApiNames();
        }
        return Optional.ofNullable(apiNames.get(apiKey));
    }

    private static Map<Integer, String> readApiNames() {
        Map<Integer, String> names = new HashMap<>();
        for (String path : resourcePaths()) {
            Matcher file = REQUEST_FILE.matcher(path);
            if (file.matches()) {
                String name = file.group(1);
                API_KEY.matcher(text(name + "Request"))
                        .results()
                        .findFirst()
                        .ifPresent(key -> names.put(Integer.valueOf(key.group(1)), name));
            }
        }
        return names;
    }

    /** Lists resources that include the schemas, whether the processor runs from a jar or from a directory. */
    private static List<String> resourcePaths() {
        // A jar need not have entries for its directories, so one of the files locates the others.
        URL known = requireNonNull(BundledSchemas.class.getResource(resource("ApiVersionsRequest")), DIRECTORY);
        try {
            if (known.openConnection() instanceof JarURLConnection connection) {
                // Closing a cached jar would also close it for its other readers.
                connection.setUseCaches(false);
                try (JarFile jar = connection.getJarFile()) {
                    return jar.stream().map(JarEntry::getName).toList();
                }
            }
            try (Stream<Path> files = Files.list(Path.of(known.toURI()).resolveSibling(""))) {
                return files.map(file -> DIRECTORY + file.getFileName()).toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String resource(String messageName) {
        return "/" + DIRECTORY + messageName + ".json";
    }
}
