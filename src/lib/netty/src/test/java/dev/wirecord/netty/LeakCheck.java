package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class that leaks a buffer. Netty's paranoid leak detection tracks every buffer, but only logs a leak, and only after
 * a garbage collection. Every test class must use this extension, because it has to load before Netty's buffers do.
 */
final class LeakCheck implements AfterEachCallback, AfterAllCallback {

    private static final Queue<String> LEAKS = new ConcurrentLinkedQueue<>();

    static {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.PARANOID);
        ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new ResourceLeakDetectorFactory() {
            @Override
            @SuppressWarnings("deprecation") // The only abstract method is deprecated.
            public <T> ResourceLeakDetector<T> newResourceLeakDetector(Class<T> type, int interval, long maxActive) {
                return new CollectingDetector<>(type, interval);
            }
        });
    }

    @Override
    public void afterEach(ExtensionContext context) {
        // @AutoClose reads the fields after all callbacks of this extension, but before JUnit closes the store.
        Object test = context.getRequiredTestInstance();
        AutoCloseable cleanup = () -> clearFields(test);
        context.getStore(ExtensionContext.Namespace.create(LeakCheck.class)).put("cleanup", cleanup);
    }

    private static void clearFields(Object test) throws IllegalAccessException {
        // The detector only sees unreachable buffers, and the test instance may still refer to channels.
        for (Class<?> type = test.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    field.setAccessible(true);
                    field.set(test, null);
                }
            }
        }
    }

    /** Collects once per class, because the collections take longer than most tests. A leak's report names its test. */
    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        assertEquals(List.of(), collectLeaks());
    }

    /** Returns the leaks since the last call. */
    static List<String> collectLeaks() throws InterruptedException {
        // The references of the first collection have all been queued by the time that one of the second is.
        collectGarbage();
        collectGarbage();
        ByteBufAllocator.DEFAULT.directBuffer(1).release();
        List<String> leaks = new ArrayList<>();
        for (String leak = LEAKS.poll(); leak != null; leak = LEAKS.poll()) {
            leaks.add(leak);
        }
        return leaks;
    }

    private static void collectGarbage() throws InterruptedException {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        WeakReference<Object> marker = new WeakReference<>(new Object(), queue);
        System.gc();
        assertSame(marker, queue.remove(10_000), "no garbage collection within 10 s");
    }

    private static final class CollectingDetector<T> extends ResourceLeakDetector<T> {

        CollectingDetector(Class<T> type, int samplingInterval) {
            super(type, samplingInterval);
        }

        @Override
        protected boolean needReport() {
            return true;
        }

        @Override
        protected void reportTracedLeak(String type, String records) {
            LEAKS.add(type + records);
        }

        @Override
        protected void reportUntracedLeak(String type) {
            LEAKS.add(type);
        }
    }
}
