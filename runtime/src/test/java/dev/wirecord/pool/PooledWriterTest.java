package dev.wirecord.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.support.Allocation;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PooledWriterTest {

    private static final int LARGE = 1 << 20;

    // A large message returns the thread to the first slot, wherever an earlier test has moved it.
    @BeforeEach
    void startAtTheFirstSlot() {
        write(LARGE);
    }

    @Test
    void threadsThatTakeTurnsAllocateNoLargeBuffer() throws Exception {
        byte[] message = new byte[LARGE];
        // Earlier tests may have left any hint at another slot.
        for (int i = 0; i < 1024; i++) {
            onNewThread(() -> write(65 * 1024));
        }
        ByteWriter shared = write(LARGE);

        for (int i = 0; i < 100; i++) {
            long allocated = onNewThread(() -> Allocation.once(() -> write(message)));
            assertTrue(allocated < LARGE / 10, allocated + " bytes were allocated");
        }
        assertSame(shared, write(message));
    }

    @Test
    void aThreadThatContentionHasMovedReturnsToTheSharedBuffer() throws Exception {
        ByteWriter shared = write(LARGE);
        PooledWriter held = PooledWriter.acquire();

        ByteWriter second = onNewThread(() -> {
            assertNotSame(shared, write(10));
            held.release();
            write(LARGE);
            return write(LARGE);
        });

        assertSame(shared, second);
    }

    @Test
    void concurrentThreadsNeverShareAWriter() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(100);
        try {
            Callable<Void> work = () -> {
                for (int i = 0; i < 1000; i++) {
                    PooledWriter pooled = PooledWriter.acquire();
                    ByteWriter out = pooled.writer();
                    out.writeInt64(Thread.currentThread().getId());
                    if (i % 100 == 0) {
                        Thread.sleep(1);
                    }
                    assertEquals(
                            Thread.currentThread().getId(), out.toByteBuffer().getLong());
                    pooled.release();
                }
                return null;
            };
            for (Future<Void> result : threads.invokeAll(Collections.nCopies(100, work), 5, TimeUnit.MINUTES)) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void threadsWithTheSameHintEachKeepAWriter() throws Exception {
        PooledWriter held = PooledWriter.acquire();
        try {
            List<ByteWriter> others = callWithSameHint(() -> List.of(write(10), write(10)));

            assertNotSame(held.writer(), others.get(0));
            assertSame(others.get(0), others.get(1));
        } finally {
            held.release();
        }
    }

    @Test
    void aNestedCallKeepsAWriterToo() {
        PooledWriter outer = PooledWriter.acquire();
        try {
            ByteWriter inner = write(10);

            assertNotSame(outer.writer(), inner);
            assertSame(inner, write(10));
        } finally {
            outer.release();
        }
    }

    @Test
    void callsNestedDeeperThanThePoolHaveSeparateWriters() {
        nest(100);
    }

    @Test
    void aLargeWriterIsReusedUntilItIsCollected() {
        ByteWriter large = write(LARGE);

        assertSame(large, write(10));
        assertSame(large, write(LARGE));
    }

    @Test
    void thePoolDoesNotKeepALargeWriterAlive() {
        WeakReference<ByteWriter> large = new WeakReference<>(write(LARGE));

        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!large.refersTo(null)) {
            assertTrue(System.nanoTime() < deadline, "the writer was not collected");
            System.gc();
        }
        assertEquals(10, write(10).position());
    }

    @Test
    void aLargeWriterIsDroppedAfterManySmallMessages() {
        ByteWriter large = write(LARGE);

        for (int i = 0; i < 1000; i++) {
            write(10);
        }

        assertNotSame(large, write(10));
    }

    private static void nest(int depth) {
        PooledWriter pooled = PooledWriter.acquire();
        try {
            ByteWriter out = pooled.writer();
            out.writeInt32(depth);
            if (depth > 0) {
                nest(depth - 1);
            }
            assertEquals(depth, out.toByteBuffer().getInt());
        } finally {
            pooled.release();
        }
    }

    private static ByteWriter write(int bytes) {
        return write(new byte[bytes]);
    }

    private static ByteWriter write(byte[] message) {
        PooledWriter pooled = PooledWriter.acquire();
        try {
            ByteWriter out = pooled.writer();
            out.writeRaw(message);
            return out;
        } finally {
            pooled.release();
        }
    }

    private static <T> T onNewThread(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task.get(1, TimeUnit.MINUTES);
    }

    private static <T> T callWithSameHint(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread;
        do {
            thread = new Thread(task);
        } while ((thread.getId() - Thread.currentThread().getId()) % 1024 != 0);
        thread.start();
        return task.get(1, TimeUnit.MINUTES);
    }
}
