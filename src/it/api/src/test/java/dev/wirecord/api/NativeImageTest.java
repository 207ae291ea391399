package dev.wirecord.api;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import dev.wirecord.support.Repository;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the GraalVM metadata of the libraries with what they load by name, and with their static initializers. A native image
 * has a resource, or finds a class by its name, only if that metadata lists it. Each exception below states why it needs no entry.
 */
class NativeImageTest {

    /** The libraries that a native image can contain. The others run in a test, a compiler, Connect, Flink or Kafka's tools. */
    private static final List<String> LIBRARIES =
            List.of("runtime", "catalog", "src/lib/serde", "src/lib/json", "src/lib/net", "src/lib/netty");

    private static final String LICENSE = "no code reads it";
    private static final String SERVICE = "the image builder registers service files and their providers";
    private static final String LISTED = "the tests of resources and class names cover what it loads";
    private static final String EXPLAINS_FAILURE = "it is loaded only to choose the advice of an error";
    private static final String SERIALIZATION =
            "only Java serialization needs it, for which the user supplies metadata";
    private static final String CONFIGURED =
            "it loads the user's classes; the registry also finds a record by its name";

    private static final Map<String, String> UNLISTED_RESOURCES = Map.of(
            "META-INF/NOTICE", LICENSE,
            "META-INF/licenses/re2j/LICENSE", LICENSE,
            "META-INF/services/com.fasterxml.jackson.databind.Module", SERVICE,
            "META-INF/services/tools.jackson.databind.JacksonModule", SERVICE);

    private static final Map<String, String> UNLISTED_CLASSES = Map.of(
            "dev.wirecord.kafka.KafkaCodecs",
            "the name is only compared and printed",
            "com.github.luben.zstd.Zstd",
            EXPLAINS_FAILURE,
            "net.jpountz.lz4.LZ4Factory",
            EXPLAINS_FAILURE,
            "org.xerial.snappy.Snappy",
            "it is loaded only to find its module, and may be missing");

    private static final Map<String, String> LOOKUPS = Map.ofEntries(
            entry("CodecRegistry: ServiceLoader.load", SERVICE),
            entry("ConfiguredClasses: Class.forName", CONFIGURED),
            entry("ConfiguredClasses: Type.CLASS", CONFIGURED),
            entry("ConfiguredClasses: getConstructor", "it creates the user's previous serializer or deserializer"),
            entry("DeclaredType: getMethod", "it reads the user's annotations for checks that packaging.md excludes"),
            entry("FactLines: getResourceAsStream", LISTED),
            entry("ListIndex: getMethod", SERIALIZATION),
            entry("LoadFailures: Class.forName", LISTED),
            entry("NetworkFailures: Class.forName", LISTED),
            entry("NoUpstream: getMethod", "it inspects the user's handlers, which packaging.md describes"),
            entry("ProviderSearch: Class.forName", "it looks for a second runtime, and continues without one"),
            entry("ProviderSearch: ServiceLoader.load", SERVICE),
            entry("Releases: getResourceAsStream", LISTED),
            entry("SerializedCodec: Class.forName", "it looks for a reloaded class, and continues without one"),
            entry("SerializedCodec: getDeclaredField", SERIALIZATION),
            entry("SnappyModule: Class.forName", LISTED));

    private static final String LOOKUP = "\\b(Class\\.forName|loadClass|ServiceLoader\\.load|Type\\.CLASS|getBundle"
            + "|get(?:System)?Resource(?:s|AsStream)?|get(?:Declared)?(?:Method|Field|Constructor)"
            + "|MethodHandles\\.(?:lookup|publicLookup|privateLookupIn)|newUpdater)\\b";

    private static final String CLASS_NAME = "\"((?:[a-z]\\w*\\.)+[A-Z][\\w$]*)\"";

    @Test
    void everyResourceIsListed() throws IOException {
        Set<String> unlisted = new TreeSet<>();
        for (String library : LIBRARIES) {
            List<String> resources = resources(library);
            Set<String> missing = new TreeSet<>(resources);
            for (JsonNode include :
                    metadata(library, "resource-config.json").path("resources").path("includes")) {
                String pattern = include.path("pattern").asString();
                assertTrue(missing.removeIf(resource -> resource.matches(pattern)), pattern + " matches no resource");
            }
            unlisted.addAll(missing);
        }

        assertEquals(new TreeSet<>(UNLISTED_RESOURCES.keySet()), unlisted);
    }

    @Test
    void everyClassThatIsNamedInCodeOrInAKafkaConfigIsListed() throws Exception {
        Set<String> unlisted = new TreeSet<>();
        for (String library : LIBRARIES) {
            Set<String> needed = new TreeSet<>();
            for (JavaSource source : sources(library)) {
                needed.addAll(Page.matches(CLASS_NAME, code(source)));
                if (isKafkaPlugin(source)) {
                    needed.add(className(source) + " <init>[]");
                }
            }
            for (JsonNode type : metadata(library, "reflect-config.json")) {
                String name = type.path("name").asString();
                Class.forName(name, false, getClass().getClassLoader());
                StringBuilder listed = new StringBuilder(name);
                for (JsonNode method : type.path("methods")) {
                    listed.append(' ').append(method.path("name").asString()).append(method.path("parameterTypes"));
                }
                assertTrue(needed.remove(listed.toString()), listed + " is listed, but not loaded by name");
            }
            unlisted.addAll(needed);
        }

        assertEquals(new TreeSet<>(UNLISTED_CLASSES.keySet()), unlisted);
    }

    /** A name that is computed or passed in escapes the other tests, so each new lookup needs a decision. */
    @Test
    void everyLookupByNameIsAccountedFor() {
        Set<String> lookups = new TreeSet<>();
        for (String library : LIBRARIES) {
            for (JavaSource source : sources(library)) {
                Page.matches(LOOKUP, code(source)).forEach(call -> lookups.add(source.name() + ": " + call));
            }
        }

        assertEquals(new TreeSet<>(LOOKUPS.keySet()), lookups);
    }

    /** Quarkus initializes every class while it builds an image, unless a library's native-image.properties defers the class. */
    @Test
    @Tag("slow")
    void everyClassThatCannotBeInitializedAtBuildTimeIsDeferred(@TempDir Path directory) throws Exception {
        Set<String> classes = new TreeSet<>();
        Set<String> deferred = new TreeSet<>();
        for (String library : LIBRARIES) {
            classes.addAll(classes(library));
            deferred.addAll(deferredClasses(library));
        }

        assertEquals(
                Set.of(),
                BuildTimeInitialization.problems(classes, deferred, directory),
                "add these classes to --initialize-at-run-time in their library's native-image.properties");
    }

    /** Returns whether a Kafka client can create the source's class from a config. */
    private static boolean isKafkaPlugin(JavaSource source) throws ClassNotFoundException {
        if (source.imports().stream().noneMatch(name -> name.startsWith("org.apache.kafka."))) {
            return false;
        }
        Class<?> type = Class.forName(className(source), false, NativeImageTest.class.getClassLoader());
        return Modifier.isPublic(type.getModifiers())
                && Stream.of(type.getConstructors()).anyMatch(constructor -> constructor.getParameterCount() == 0)
                && Stream.of(type.getInterfaces())
                        .anyMatch(each -> each.getName().startsWith("org.apache.kafka."));
    }

    private static String className(JavaSource source) {
        return source.packageName() + "." + source.name();
    }

    private static List<JavaSource> sources(String library) {
        return JavaSource.under(Repository.path(library + "/src/main/java"));
    }

    private static String code(JavaSource source) {
        return source.text().replaceAll("(?m)^\\s*(?://|/?\\*).*", "");
    }

    private static List<String> resources(String library) throws IOException {
        Path root = Repository.path(library + "/src/main/resources");
        try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            return files.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
                    .filter(name -> !name.startsWith("META-INF/native-image/"))
                    .toList();
        }
    }

    /** Returns the names of a library's compiled classes, which include nested, generated and relocated ones. */
    private static List<String> classes(String library) throws IOException {
        Path root = Repository.path(library + "/target/classes");
        try (Stream<Path> files = Files.walk(root.resolve("dev"))) {
            List<String> names = files.map(file -> root.relativize(file).toString())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replaceFirst("\\.class$", "").replace(File.separatorChar, '.'))
                    .toList();
            assertFalse(names.isEmpty(), root + " has no classes");
            return names;
        }
    }

    private static List<String> deferredClasses(String library) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = openMetadata(library, "native-image.properties")) {
            if (in != null) {
                properties.load(in);
            }
        }
        return Page.matches("--initialize-at-run-time=(\\S+)", properties.getProperty("Args", "")).stream()
                .flatMap(names -> Stream.of(names.split(",")))
                .toList();
    }

    /** Opens a file on the class path, as the image builder does. Returns null if the library lacks the file. */
    private static InputStream openMetadata(String library, String file) {
        return NativeImageTest.class.getResourceAsStream(
                "/META-INF/native-image/dev.wirecord/wirecord-" + library.replaceFirst(".*/", "") + "/" + file);
    }

    /** Reads a JSON file of the metadata. The result is empty if the library lacks the file. */
    private static JsonNode metadata(String library, String file) throws IOException {
        try (InputStream in = openMetadata(library, file)) {
            return in == null
                    ? JsonMapper.shared().missingNode()
                    : JsonMapper.shared().readTree(in);
        }
    }
}
