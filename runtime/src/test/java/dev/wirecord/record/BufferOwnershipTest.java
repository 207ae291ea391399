package dev.wirecord.record;

import static dev.wirecord.record.Batches.only;
import static dev.wirecord.record.CompressedBatches.HEADER;
import static dev.wirecord.record.CompressedBatches.batch;
import static dev.wirecord.record.PlainBatches.largeRecord;
import static dev.wirecord.record.PlainBatches.plain;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.compression.Pool;
import dev.wirecord.error.CorruptBatchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a decompression buffer belongs either to one reader or to the pool. A buffer that is returned twice, or while it
 * is in use, would give one reader the records of another.
 */
class BufferOwnershipTest {

    /** Batches that fit into the reader's first buffer, that need a second one for a block, and that make the first one grow. */
    private static final List<RecordBatch> PLAIN = List.of(plain(30), plain(2_000), largeRecord());

    @BeforeEach
    void emptyPool() {
        Pool.drain();
    }

    @ParameterizedTest
    @EnumSource
    void closingTwiceReturnsEachBufferOnce(Framing framing) throws IOException {
        for (RecordBatch plain : PLAIN) {
            RecordCursor cursor = only(framing.compress(plain)).cursor();
            assertTrue(cursor.next());

            cursor.close();
            cursor.close();

            assertFalse(overwriteSpareBuffers().isEmpty());
        }
    }

    @ParameterizedTest
    @EnumSource
    void usingACursorAfterItsEndReturnsNoBufferAgain(Framing framing) throws IOException {
        for (RecordBatch plain : PLAIN) {
            RecordCursor cursor = only(framing.compress(plain)).cursor();
            assertReads(plain, cursor);
            assertFalse(overwriteSpareBuffers().isEmpty());

            assertFalse(cursor.next());
            cursor.close();

            assertEquals(List.of(), Pool.drain());
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAbandonedCursorKeepsItsBuffers(Framing framing) throws IOException {
        for (RecordBatch plain : PLAIN) {
            // A large spare buffer makes the cursor move its block to a smaller one.
            assertEquals(1, CompressedBatches.count(Records.of(framing.compress(largeRecord()))));
            RecordCursor cursor = only(framing.compress(plain)).cursor();
            for (Record expected : plain) {
                assertTrue(cursor.next());

                overwriteSpareBuffers();

                assertEquals(expected.value(), cursor.value());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anAbandonedIteratorKeepsItsBuffersAndRecords(Framing framing) throws IOException {
        for (RecordBatch plain : PLAIN) {
            Iterator<Record> iterator = only(framing.compress(plain)).iterator();
            for (Record expected : plain) {
                Record record = iterator.next();

                overwriteSpareBuffers();

                assertEquals(expected.value(), record.value());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void failingInTheMiddleOfABatchReturnsEachBufferOnce(Framing framing) throws IOException {
        for (RecordBatch plain : PLAIN) {
            for (RecordBatch failing : failingBatches(framing, plain)) {
                try (RecordCursor cursor = failing.cursor()) {
                    assertThrows(CorruptBatchException.class, () -> assertReads(plain, cursor));
                }
                assertFalse(overwriteSpareBuffers().isEmpty());

                assertThrows(CorruptBatchException.class, () -> failing.forEach(Record::offset));
                overwriteSpareBuffers();
            }
        }
    }

    /** Returns batches with a truncated stream, with a missing last record, and with more bytes than their limit allows. */
    private static List<RecordBatch> failingBatches(Framing framing, RecordBatch plain) throws IOException {
        byte[] valid = framing.compress(plain);
        Compression compression = only(valid).compression();
        byte[] stream = Arrays.copyOfRange(valid, HEADER, valid.length);
        DecompressionLimits limits = new DecompressionLimits(plain.sizeInBytes() / 2, Integer.MAX_VALUE);
        return List.of(
                only(batch(compression, plain.recordCount(), Arrays.copyOf(stream, stream.length * 2 / 3))),
                only(batch(compression, plain.recordCount() + 1, stream)),
                Records.of(valid).withLimits(limits).iterator().next());
    }

    @ParameterizedTest
    @EnumSource
    void concurrentReadersGetTheirOwnRecords(Framing framing) throws Exception {
        List<FutureTask<Void>> readers = new ArrayList<>();
        for (int seed = 0; seed < 8; seed++) {
            RecordBatch plain = plain(seed % 2 == 0 ? 30 : 600, seed);
            RecordBatch batch = only(framing.compress(plain));
            readers.add(new FutureTask<>(() -> {
                for (int i = 0; i < 50; i++) {
                    assertReads(plain, batch.cursor());
                }
                return null;
            }));
        }

        readers.forEach(reader -> new Thread(reader).start());

        for (FutureTask<Void> reader : readers) {
            reader.get(1, MINUTES);
        }
        overwriteSpareBuffers();
    }

    private static void assertReads(RecordBatch plain, RecordCursor cursor) {
        for (Record expected : plain) {
            assertTrue(cursor.next());
            assertEquals(expected.value(), cursor.value());
        }
        assertFalse(cursor.next());
    }

    /** Takes and overwrites every spare buffer, as other readers could, and requires that the pool had none of them twice. */
    private static List<byte[]> overwriteSpareBuffers() {
        List<byte[]> buffers = Pool.drain();
        assertEquals(buffers.size(), Set.copyOf(buffers).size(), "a buffer was returned twice");
        buffers.forEach(buffer -> Arrays.fill(buffer, (byte) 0x55));
        return buffers;
    }
}
