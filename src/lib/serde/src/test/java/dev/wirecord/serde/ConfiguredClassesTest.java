package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.serde.MigrationPageTest.Cart;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.support.serializer.JacksonJsonDeserializer;
import org.springframework.kafka.support.serializer.JacksonJsonSerializer;

/** Configures serdes in a thread whose context class loader lacks the application, like the common pool in a Spring Boot jar. */
class ConfiguredClassesTest {

    private static final ClassLoader JDK_ONLY = ClassLoader.getPlatformClassLoader();
    private static final Cart CART = new Cart("ann", List.of());
    private static final byte[] JSON = "{\"customer\":\"ann\",\"items\":[]}".getBytes(UTF_8);

    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private final Map<String, Object> configs = MigrationPageTest.step2Configs();

    // Not @BeforeEach, which runs in another thread than a test with a timeout.
    private static void hideTheApplication() {
        Thread.currentThread().setContextClassLoader(JDK_ONLY);
    }

    @AfterEach
    void restoreTheLoader() {
        Thread.currentThread().setContextClassLoader(original);
    }

    @Test
    void findsRecordsAndTheFallback() {
        hideTheApplication();
        configs.put("wirecord.value.class", " " + Cart.class.getName() + " ");
        try (WirecordSerde<Cart> serde = new WirecordSerde<>()) {
            serde.configure(configs, false);

            for (String topic : List.of("carts", "unlisted")) {
                assertEquals(
                        CART,
                        serde.deserializer()
                                .deserialize(topic, serde.serializer().serialize(topic, CART)));
                assertEquals(CART, serde.deserializer().deserialize(topic, JSON));
            }
        }
        assertSame(JDK_ONLY, Thread.currentThread().getContextClassLoader());
    }

    @Test
    void findsNestedClassesByTheirNamesInSourceCode() {
        hideTheApplication();
        configs.put("wirecord.value.class", Cart.class.getCanonicalName());
        configs.put("wirecord.value.topics", "carts:" + Cart.class.getCanonicalName());
        configs.put("wirecord.value.fallback.deserializer", Formats.Json.class.getCanonicalName());
        try (WirecordSerde<Cart> serde = new WirecordSerde<>()) {
            serde.configure(configs, false);

            for (String topic : List.of("carts", "unlisted")) {
                assertEquals(
                        CART,
                        serde.deserializer()
                                .deserialize(topic, serde.serializer().serialize(topic, CART)));
                assertEquals(CART, serde.deserializer().deserialize(topic, JSON));
            }
        }
    }

    static final class Formats {

        private Formats() {}

        /** Is nested twice, and loads the event's class with the context class loader. */
        public static final class Json extends JacksonJsonDeserializer<Cart> {
            public Json() {}
        }
    }

    @Test
    void aDryRunFindsItsDelegatesAndTheyFindTheirClasses() {
        hideTheApplication();
        configs.put("wirecord.value.dry.run.serializer", JacksonJsonSerializer.class.getName());
        configs.put("wirecord.value.dry.run.deserializer", JacksonJsonDeserializer.class.getName());
        try (DryRunSerializer<Cart> dryRun = new DryRunSerializer<>()) {
            dryRun.configure(configs, false);

            assertArrayEquals(JSON, dryRun.serialize("carts", new RecordHeaders(), CART));
            assertEquals(1, dryRun.checkedValues());
            assertEquals(List.of(), dryRun.findings());
        }
    }

    @Test
    void restoresTheContextClassLoaderIfADelegateFails() {
        hideTheApplication();
        configs.put("spring.json.value.default.type", "shop.Missing");

        assertThrows(IllegalStateException.class, () -> new WirecordDeserializer<>().configure(configs, false));
        assertSame(JDK_ONLY, Thread.currentThread().getContextClassLoader());
    }

    @Test
    void prefersTheContextClassLoader() throws Exception {
        URL classes = Cart.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader plugin = new URLClassLoader(new URL[] {classes}, JDK_ONLY)) {
            Thread.currentThread().setContextClassLoader(plugin);

            assertSame(
                    plugin,
                    ConfiguredClasses.load("wirecord.value.class", Cart.class.getName())
                            .getClassLoader());
        }
    }

    /** A native image has the service providers and their codecs, but finds a class by name only if metadata lists it. */
    @Test
    void findsARecordThatOnlyItsProviderCanLoad(@TempDir Path directory) throws Exception {
        Class<?> type = Generation.compile(
                directory.resolve("classes"),
                "Parcel",
                "@KafkaEvent(byName = false) public record Parcel(String id) {}");
        hideFromLookupsByName(type);
        Object parcel = Generation.create(type, "7");

        try (WirecordSerde<Object> serde = new WirecordSerde<>()) {
            serde.configure(
                    Map.of("wirecord.value.class", "shop.Parcel", "wirecord.value.topics", "sent: shop.Parcel"), false);

            assertEquals(
                    parcel,
                    serde.deserializer().deserialize("any", serde.serializer().serialize("sent", parcel)));
            // The message's name is not a class name.
            assertThrows(ConfigException.class, () -> serde.configure(Map.of("wirecord.value.class", "Parcel"), false));
        }
    }

    @Test
    void findsANestedRecordThatOnlyItsProviderCanLoad(@TempDir Path directory) throws Exception {
        Class<?> type = Generation.compile(
                        directory.resolve("classes"),
                        "Events",
                        "public class Events { @KafkaEvent(byName = false) public record Parcel(String id) {} }")
                .getDeclaredClasses()[0];
        hideFromLookupsByName(type);

        assertSame(type, ConfiguredClasses.loadRecord("wirecord.value.class", "shop.Events.Parcel"));
        assertSame(type, ConfiguredClasses.loadRecord("wirecord.value.class", "shop.Events$Parcel"));
    }

    private static void hideFromLookupsByName(Class<?> type) {
        Thread.currentThread().setContextClassLoader(new ClassLoader(type.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(type.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        });
    }

    @Test
    void reportsAClassThatNeitherLoaderHas() {
        hideTheApplication();
        ConfigException error = assertThrows(
                ConfigException.class,
                () -> new WirecordSerializer<>().configure(Map.of("wirecord.value.class", "shop.Missing"), false));

        assertEquals(
                "Invalid value shop.Missing for configuration wirecord.value.class: Class shop.Missing could not be found.",
                error.getMessage());
    }
}
