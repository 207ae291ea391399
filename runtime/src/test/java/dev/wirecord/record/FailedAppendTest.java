package dev.wirecord.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An append that fails, because another thread moves its buffer, leaves the builder unchanged. */
class FailedAppendTest {

    private static final byte[] VALUE = {1, 2, 3};

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theBatchHasOnlyTheOtherRecords(int earlierRecords) throws InterruptedException {
        ByteBuffer moving = ByteBuffer.allocate(64);
        // The key is copied between measuring and copying the value, so a large one makes the race likely on one core
        // too.
        ByteBuffer key = ByteBuffer.allocate(1 << 20);
        AtomicBoolean done = new AtomicBoolean();
        Thread mover = new Thread(() -> {
            for (int i = 0; !done.get(); i++) {
                moving.position(i & 63);
            }
        });
        RecordBatchBuilder builder = new RecordBatchBuilder();
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        mover.start();
        try {
            do {
                assertTrue(System.nanoTime() - deadline < 0, "no append has failed");
            } while (tryAppend(refill(builder, earlierRecords), key, moving));
        } finally {
            done.set(true);
            mover.join();
        }

        RecordBatchBuilder expected = refill(new RecordBatchBuilder(), earlierRecords);
        assertEquals(earlierRecords, builder.recordCount());
        if (earlierRecords > 0) {
            builder.append(200, null, VALUE);
            expected.append(200, null, VALUE);
        }
        assertEquals(expected.build().buffer(), builder.build().buffer());
    }

    private static RecordBatchBuilder refill(RecordBatchBuilder builder, int records) {
        builder.clear();
        for (int i = 0; i < records; i++) {
            builder.appendAt(3L * i, 100, null, ByteBuffer.wrap(VALUE), List.of());
        }
        return builder;
    }

    private static boolean tryAppend(RecordBatchBuilder builder, ByteBuffer key, ByteBuffer value) {
        try {
            builder.appendAt(10, 9_000, key, value, List.of());
            return true;
        } catch (IndexOutOfBoundsException e) {
            return false;
        }
    }
}
