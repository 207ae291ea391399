package dev.wirecord.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.io.ByteWriter;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PooledWriterTest {

    private static final int LARGE = 1 << 20;

    @Test
    void threadsWithTheSameHomeSlotEachKeepAWriter() throws Exception {
        PooledWriter held = PooledWriter.acquire();
        try {
            List<ByteWriter> others = callWithSameIdModulo64(() -> List.of(write(10), write(10)));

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
        PooledWriter pooled = PooledWriter.acquire();
        try {
            ByteWriter out = pooled.writer();
            out.writeRaw(new byte[bytes]);
            return out;
        } finally {
            pooled.release();
        }
    }

    private static <T> T callWithSameIdModulo64(Callable<T> call) throws Exception {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread;
        do {
            thread = new Thread(task);
        } while ((thread.getId() - Thread.currentThread().getId()) % 64 != 0);
        thread.start();
        return task.get(1, TimeUnit.MINUTES);
    }
}
