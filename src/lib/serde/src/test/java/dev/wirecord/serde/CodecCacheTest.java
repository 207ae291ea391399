package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecProvider;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the cache of {@link CodecRegistry#codecOf}. It is in this module because the runtime's tests have no processor. */
class CodecCacheTest {

    private static final String SERVICE_FILE = "META-INF/services/" + CodecProvider.class.getName();

    @TempDir
    static Path directory;

    /** Loads its own copy of the event, and counts the searches for codec providers. */
    private static final class Plugin extends URLClassLoader {
        int searches;
        boolean hidesProviders;

        Plugin() throws IOException {
            super(new URL[] {directory.resolve("classes").toUri().toURL()}, CodecCacheTest.class.getClassLoader());
        }

        Class<?> event() throws ClassNotFoundException {
            return loadClass("shop.Parcel");
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            if (!name.equals(SERVICE_FILE)) {
                return super.getResources(name);
            }
            searches++;
            return hidesProviders ? Collections.emptyEnumeration() : super.getResources(name);
        }
    }

    @BeforeAll
    static void compileTheEvent() throws Exception {
        Generation.compile(
                directory.resolve("classes"),
                "Parcel",
                "@KafkaEvent(byName = false) public record Parcel(String id) {}");
    }

    @Test
    void theClassPathIsSearchedOnceForEachClass() throws Exception {
        try (Plugin plugin = new Plugin()) {
            WirecordSerde.of(plugin.event()).close();
            WirecordSerde.of(plugin.event()).close();
            CodecRegistry.codecOf(plugin.event());

            assertEquals(1, plugin.searches);
        }
    }

    @Test
    void eachCopyOfAClassHasItsOwnCodecWhateverTheContextClassLoader() throws Exception {
        try (Plugin first = new Plugin();
                Plugin second = new Plugin()) {
            for (ClassLoader context : new ClassLoader[] {second, first, ClassLoader.getPlatformClassLoader()}) {
                for (Class<?> event : new Class<?>[] {first.event(), second.event()}) {
                    assertSame(
                            event,
                            inContext(
                                    context, () -> CodecRegistry.codecOf(event).recordType()));
                }
            }
        }
    }

    @Test
    void aRegistryStillFollowsTheContextClassLoader() throws Exception {
        try (Plugin first = new Plugin();
                Plugin second = new Plugin()) {
            for (Plugin plugin : new Plugin[] {first, second, first}) {
                CodecRegistry.codecOf(plugin.event());

                assertSame(
                        plugin.event(),
                        inContext(plugin, CodecRegistry::load)
                                .codec("shop.Parcel")
                                .recordType());
            }
            Class<?> cached = first.event();
            assertThrows(UnknownApiException.class, () -> CodecRegistry.load().codec(cached));
        }
    }

    @Test
    void aFailedSearchIsRepeated() throws Exception {
        try (Plugin plugin = new Plugin()) {
            Class<?> event = plugin.event();
            plugin.hidesProviders = true;
            assertThrows(UnknownApiException.class, () -> CodecRegistry.codecOf(event));

            plugin.hidesProviders = false;
            assertSame(event, CodecRegistry.codecOf(event).recordType());
        }
    }

    @Test
    void theLoaderOfACachedClassCanBeCollected() throws Exception {
        assertCollected(() -> {
            try (Plugin plugin = new Plugin()) {
                WirecordSerde.of(plugin.event()).close();
                return plugin;
            }
        });
    }

    @Test
    void theContextClassLoaderOfTheFirstSearchCanBeCollected() throws Exception {
        try (Plugin lasting = new Plugin()) {
            assertCollected(() -> {
                try (Plugin context = new Plugin()) {
                    inContext(context, () -> CodecRegistry.codecOf(lasting.event()));
                    return context;
                }
            });
        }
    }

    /** An application server loads the runtime with each application, and the JDK's classes outlive that copy. */
    @Test
    void aCopyOfTheRuntimeCanBeCollectedAfterItsSearches() throws Exception {
        URL[] path = {
            directory.resolve("classes").toUri().toURL(),
            CodecRegistry.class.getProtectionDomain().getCodeSource().getLocation()
        };
        assertCollected(() -> {
            try (URLClassLoader application = new URLClassLoader(path, ClassLoader.getPlatformClassLoader())) {
                Method codecOf =
                        application.loadClass(CodecRegistry.class.getName()).getMethod("codecOf", Class.class);
                codecOf.invoke(null, application.loadClass("shop.Parcel"));
                Throwable failure =
                        assertThrows(InvocationTargetException.class, () -> codecOf.invoke(null, java.sql.Date.class));
                assertInstanceOf(application.loadClass(UnknownApiException.class.getName()), failure.getCause());
                return application;
            }
        });
    }

    private static void assertCollected(Callable<ClassLoader> use) throws Exception {
        WeakReference<ClassLoader> loader = new WeakReference<>(use.call());
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!loader.refersTo(null)) {
            assertTrue(System.nanoTime() - deadline < 0, "the class loader is still reachable");
            System.gc();
        }
    }

    private static <T> T inContext(ClassLoader context, Callable<T> work) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(context);
        try {
            return work.call();
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
