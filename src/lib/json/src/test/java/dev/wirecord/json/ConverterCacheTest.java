package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.support.Allocation;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks the state that the converters of one record share. */
class ConverterCacheTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Label(String text) {}

    private static final Label LABEL = new Label("a");

    @Test
    void aConverterForEachValueAllocatesAboutAsMuchAsOneThatIsKept() {
        WirecordJson<Label> kept = WirecordJson.of(Label.class);
        long limit = Allocation.of(() -> kept.toJson(LABEL, 0)) + 500;

        Allocation.assertBelow(limit, () -> WirecordJson.of(Label.class).toJson(LABEL, 0));
        assertEquals("{\"text\":\"a\"}", kept.toJson(LABEL, 0));
    }

    @Test
    void aRecordDoesNotKeepTheLoaderOfThisLibraryReachable() throws Exception {
        WeakReference<ClassLoader> loader = new WeakReference<>(convertInOwnLoader());

        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!loader.refersTo(null)) {
            assertTrue(System.nanoTime() - deadline < 0, "the class loader is still reachable");
            System.gc();
        }
    }

    /** Loads this library as a web application does whose container has the records. */
    private static ClassLoader convertInOwnLoader() throws Exception {
        URL library = WirecordJson.class.getProtectionDomain().getCodeSource().getLocation();
        ClassLoader container = new ClassLoader(Label.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(WirecordJson.class.getPackageName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        try (URLClassLoader application = new URLClassLoader(new URL[] {library}, container)) {
            Class<?> type = application.loadClass(WirecordJson.class.getName());
            assertNotSame(WirecordJson.class, type);
            Object converter = type.getMethod("of", Class.class).invoke(null, Label.class);
            assertEquals(
                    "{\"text\":\"a\"}",
                    type.getMethod("toJson", Object.class, int.class).invoke(converter, LABEL, 0));
            return application;
        }
    }

    @Test
    void aVirtualThreadKeepsNoBuffer() throws Exception {
        var field = BodyDecoder.class.getDeclaredField("BUFFERS");
        field.setAccessible(true);
        ThreadLocal<?> buffers = (ThreadLocal<?>) field.get(null);
        String text = "tea ".repeat(1000);
        Callable<Integer> retained = () -> {
            assertTrue(WirecordJson.of(Label.class).toJson(new Label(text), 0).contains(text));
            return ((char[]) buffers.get()).length;
        };

        try (var virtual = Executors.newVirtualThreadPerTaskExecutor();
                var platform = Executors.newSingleThreadExecutor()) {
            assertTrue(virtual.submit(retained).get() < text.length());
            assertTrue(platform.submit(retained).get() > text.length());
        }
    }
}
