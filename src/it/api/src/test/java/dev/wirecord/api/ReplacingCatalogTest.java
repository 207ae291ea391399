package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.support.Repository;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads registries in class loaders that have only the runtime, the catalog and a user's compiled records. */
@Tag("slow")
class ReplacingCatalogTest {

    private static final ClassLoader PLATFORM = ClassLoader.getPlatformClassLoader();
    private static final Path RUNTIME = Compilation.location(CodecRegistry.class);
    private static final Path CATALOG = Compilation.location(KafkaCodecs.class);

    private static final String REPLACING = "loadReplacingCatalog";
    private static final String DUPLICATE = "dev.wirecord.error.DuplicateCodecException: ";
    private static final String KAFKAS_HEARTBEAT = "dev.wirecord.kafka.HeartbeatRequest";
    private static final String ADVICE =
            "call CodecRegistry.loadReplacingCatalog(), and pass the result to registry(...)"
                    + " of a connection or server. For a mock or proxy that serves stock clients, pass"
                    + " CodecRegistry.of(new dev.wirecord.kafka.KafkaCodecs()) instead";

    @TempDir
    private static Path directory;

    // Both class directories have a request with key 12, but only the first has Kafka's name.
    private static Path own;
    private static Path misnamed;

    @BeforeAll
    static void compile() throws IOException {
        Path sources =
                sources("own", "shop", request(12, "HeartbeatRequest", "Beat") + request(1000, "OwnRequest", "Own"));
        Files.writeString(sources.resolve("module-info.java"), """
                module shop {
                    requires static dev.wirecord.annotation;
                    requires dev.wirecord.runtime;
                    provides dev.wirecord.codec.CodecProvider with shop.Codecs;
                }
                """);
        String modulePath = RUNTIME + File.pathSeparator + Compilation.location(KafkaMessage.class);
        own = compile(sources, "--module-path", modulePath, "-Awirecord.provider=shop.Codecs", "-Xlint:-exports");
        misnamed = compile(
                sources("misnamed", "other", request(12, "PingRequest", "Ping") + request(4, "LockRequest", "Lock")));
    }

    private static String request(int apiKey, String name, String record) {
        return """
                @KafkaMessage(apiKey = %d, name = "%s", type = MessageType.REQUEST, versions = "0", flexible = "none")
                record %s(String groupId, int generationId, String memberId) {}
                """.formatted(apiKey, name, record);
    }

    private static Path sources(String project, String packageName, String records) throws IOException {
        Path sources = Files.createDirectories(directory.resolve(project).resolve("sources"));
        Files.writeString(
                sources.resolve("Api.java"),
                "package " + packageName + "; import dev.wirecord.annotation.*; interface Api { " + records + " }");
        return sources;
    }

    private static Path compile(Path sources, String... options) throws IOException {
        return Compilation.compile(sources, sources.resolveSibling("build"), options);
    }

    @Test
    void ownRecordReplacesTheCatalogsInEitherOrder() throws Exception {
        for (List<Path> path : List.of(List.of(own, CATALOG, RUNTIME), List.of(CATALOG, own, RUNTIME))) {
            try (URLClassLoader loader = loader(PLATFORM, path)) {
                assertOwnRecordReplaces(loader, loader);
            }
        }
    }

    private static void assertOwnRecordReplaces(ClassLoader runtime, ClassLoader context) throws Exception {
        assertEquals("shop.Api$Beat", find(runtime, context, REPLACING, 12));
        assertEquals("shop.Api$Own", find(runtime, context, REPLACING, 1000));
        assertEquals("dev.wirecord.kafka.MetadataRequest", find(runtime, context, REPLACING, 3));
    }

    @Test
    void ownRecordReplacesTheCatalogsWhicheverIsInTheParentLoader() throws Exception {
        for (List<Path> order : List.of(List.of(CATALOG, own), List.of(own, CATALOG))) {
            try (URLClassLoader parent = loader(PLATFORM, List.of(RUNTIME, order.get(0)));
                    URLClassLoader child = loader(parent, List.of(order.get(1)))) {
                assertOwnRecordReplaces(parent, child);
            }
        }
    }

    @Test
    void contextLoaderThatSeesNothingHidesNothing() throws Exception {
        try (URLClassLoader loader = loader(PLATFORM, List.of(CATALOG, own, RUNTIME))) {
            assertOwnRecordReplaces(loader, PLATFORM);
        }
    }

    @Test
    void ownRecordReplacesTheCatalogsOnTheModulePath() throws Exception {
        var modules = ModuleLayer.boot()
                .configuration()
                .resolveAndBind(ModuleFinder.of(own, CATALOG, RUNTIME), ModuleFinder.of(), Set.of("shop"));
        ClassLoader loader =
                ModuleLayer.boot().defineModulesWithOneLoader(modules, PLATFORM).findLoader("shop");

        assertOwnRecordReplaces(loader, loader);
    }

    @Test
    void lookupOfTheCatalogsRecordNamesTheReplacement() throws Exception {
        try (URLClassLoader loader = loader(PLATFORM, List.of(CATALOG, own, RUNTIME))) {
            Class<?> type = loader.loadClass(CodecRegistry.class.getName());
            Object registry = Compilation.inContext(
                    loader, () -> type.getMethod(REPLACING).invoke(null));

            Exception thrown = assertThrows(
                    InvocationTargetException.class,
                    () -> type.getMethod("codec", Class.class).invoke(registry, loader.loadClass(KAFKAS_HEARTBEAT)));

            assertEquals(
                    "dev.wirecord.error.UnknownApiException: no codec for " + KAFKAS_HEARTBEAT
                            + ", because shop.Api$Beat replaces it in this registry. Use that record instead, and check your imports",
                    String.valueOf(thrown.getCause()));
        }
    }

    @Test
    void importedForkReplacesTheCatalogs(@TempDir Path project) throws Exception {
        Path fork =
                Compilation.importSchemas(Repository.path("src/it/projects/schemas/src/main/schemas/fork"), project);

        assertEquals("org.example.imported.HeartbeatRequest", find(REPLACING, fork, CATALOG));
    }

    @Test
    void loadKeepsThrowingAndAdvisesTheMethod() throws Exception {
        String start = DUPLICATE + "two codecs for the request with API key 12: those of ";
        String advice = ". To use your record in place of the catalog's, " + ADVICE;

        assertEquals(start + "shop.Api$Beat and " + KAFKAS_HEARTBEAT + advice, find("load", own, CATALOG));
        assertEquals(start + KAFKAS_HEARTBEAT + " and shop.Api$Beat" + advice, find("load", CATALOG, own));
    }

    @Test
    void loadAdvisesKafkasNameOrAnotherKeyForAnotherName() throws Exception {
        assertEquals(
                DUPLICATE + "two codecs for the request with API key 4: those of dev.wirecord.kafka.LeaderAndIsrRequest"
                        + " and other.Api$Lock. If your record is not for Kafka's API, give it an apiKey of 1000 or more."
                        + " Otherwise write name = \"LeaderAndIsrRequest\" in its @KafkaMessage, " + ADVICE,
                find("load", CATALOG, misnamed));
    }

    @Test
    void allRecordsWithAnotherNameAreListed() throws Exception {
        assertEquals(
                DUPLICATE + "a record replaces the catalog's only if it has Kafka's message name, on which gateway"
                        + " policies rely, but other.Api$Lock has API key 4, which is Kafka's LeaderAndIsrRequest;"
                        + " other.Api$Ping has API key 12, which is Kafka's HeartbeatRequest."
                        + " If a record is for that API, write Kafka's name in its @KafkaMessage(name = ...)."
                        + " If it is for another of Kafka's APIs, correct its apiKey. Give a custom API a key of 1000 or"
                        + " more. To keep both name and key, use CodecRegistry.of(new dev.wirecord.kafka.KafkaCodecs())"
                        + ".with(...) with the INSTANCE of each of your codecs, because with accepts any name",
                find(REPLACING, misnamed, CATALOG));
    }

    @Test
    void twoOwnRecordsWithOneKeyStillThrow() throws Exception {
        String error = find("load", own, misnamed);

        assertEquals(
                DUPLICATE + "two codecs for the request with API key 12: those of shop.Api$Beat and other.Api$Ping",
                error.substring(0, error.indexOf(". ")));
        assertEquals(error, find(REPLACING, own, misnamed));
        assertEquals(error, find(REPLACING, CATALOG, own, misnamed));
    }

    @Test
    void withoutAClashTheResultIsThatOfLoad() throws Exception {
        for (String method : List.of("load", REPLACING)) {
            assertEquals("other.Api$Ping", find(method, misnamed));
            assertEquals(KAFKAS_HEARTBEAT, find(method, CATALOG));
        }
    }

    /** Looks up the request with key 12 on a class path that also has the runtime. */
    private static String find(String method, Path... classPath) throws Exception {
        List<Path> path = new ArrayList<>(List.of(classPath));
        path.add(RUNTIME);
        try (URLClassLoader loader = loader(PLATFORM, path)) {
            return find(loader, loader, method, 12);
        }
    }

    /** Returns the name of the request's record, or the exception of {@code method}. */
    private static String find(ClassLoader runtime, ClassLoader context, String method, int apiKey) throws Exception {
        Class<?> type = runtime.loadClass(CodecRegistry.class.getName());
        Object registry;
        try {
            registry =
                    Compilation.inContext(context, () -> type.getMethod(method).invoke(null));
        } catch (InvocationTargetException e) {
            return String.valueOf(e.getCause());
        }
        Object codec = type.getMethod("request", int.class).invoke(registry, apiKey);
        return ((Class<?>) codec.getClass().getMethod("recordType").invoke(codec)).getName();
    }

    private static URLClassLoader loader(ClassLoader parent, List<Path> path) throws IOException {
        URL[] urls = new URL[path.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = path.get(i).toUri().toURL();
        }
        return new URLClassLoader(urls, parent);
    }
}
