package dev.wirecord.record;

import static dev.wirecord.record.Batches.only;
import static dev.wirecord.record.Batches.utf8;
import static dev.wirecord.record.IdleDecompressors.MAX_IDLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.support.Allocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class IdleDecompressorsTest {

    @ParameterizedTest
    @CsvSource({"0, 64", "1, 128", "3, 512"})
    void closesTheStreamThatHasBeenIdleLongest(int reopenings, int limit) throws IOException {
        List<InputStream> streams =
                Stream.generate(InputStream::nullInputStream).limit(limit + 1).toList();

        var entries = streams.stream()
                .map(stream -> IdleDecompressors.add(stream, reopenings))
                .toList();

        assertEquals(-1, streams.get(1).read());
        assertFalse(IdleDecompressors.remove(entries.getFirst()));
        assertThrows(IOException.class, streams.getFirst()::read);
        assertTrue(IdleDecompressors.remove(entries.getLast()));
        assertEquals(-1, streams.getLast().read());
    }

    /** Only an iterator that has lost its decompressor reads the start of the compressed bytes again. */
    @ParameterizedTest
    @CsvSource({"GZIP, 20", "ZSTD, 20", "GZIP, 2000", "ZSTD, 2000"})
    void anIteratorLosesItsDecompressorToLaterOnes(Compression compression, int count) {
        byte[] bytes = batch(compression, count);
        Iterator<Record> oldest = start(bytes);
        for (int i = 1; i < MAX_IDLE; i++) {
            start(bytes);
        }
        Iterator<Record> newest = start(bytes);

        bytes[CompressedBatches.HEADER] ^= 1;

        assertEquals(count - 1, countRest(newest));
        assertThrows(CorruptBatchException.class, () -> countRest(oldest));
    }

    @ParameterizedTest
    @EnumSource
    void manyIteratorsCanTakeTurns(Compression compression) {
        int count = 600;
        byte[] bytes = batch(compression, count);
        List<Iterator<Record>> iterators = Stream.generate(() -> only(bytes).iterator())
                .limit(MAX_IDLE + 5)
                .toList();

        for (int i = 0; i < count; i++) {
            ByteBuffer expected = value(i);
            iterators.forEach(records -> assertEquals(expected, records.next().value()));
        }

        iterators.forEach(records -> assertFalse(records.hasNext()));
    }

    @Test
    void threadsCanEvictEachOthersDecompressors() {
        byte[] bytes = batch(Compression.ZSTD, 300);

        IntStream.range(0, 4).parallel().forEach(_ -> {
            List<Iterator<Record>> iterators =
                    Stream.generate(() -> start(bytes)).limit(MAX_IDLE).toList();
            iterators.forEach(records -> assertEquals(299, countRest(records)));
        });
    }

    /** A buffer has about 70 KiB, and the batch fills 28 of those. */
    @Test
    void iteratorsThatTakeTurnsKeepSmallBuffersAndStopReopening() {
        int count = 4000;
        byte[] bytes = batch(Compression.ZSTD, count);
        List<Iterator<Record>> iterators =
                Stream.generate(() -> start(bytes)).limit(MAX_IDLE + 36).toList();
        Iterator<Record> measured = iterators.getFirst();

        for (int i = 1; i < count; i++) {
            if (i == count / 2) {
                // From now on, an iterator that reopens its decompressor fails.
                bytes[CompressedBatches.HEADER] ^= 1;
            }
            long allocated = Allocation.once(measured::next);
            // The first reads also load classes.
            assertTrue(i < count / 4 || allocated < 200_000, allocated + " bytes at record " + i);
            iterators.stream().skip(1).forEach(Iterator::next);
        }

        iterators.forEach(records -> assertFalse(records.hasNext()));
    }

    @Test
    void anAbandonedIteratorAlsoLosesADecompressorThatItHasReopened() {
        byte[] bytes = batch(Compression.ZSTD, 2000);
        Iterator<Record> records = start(bytes);
        addIdleStreams(MAX_IDLE, 0);
        for (int i = 1; i < 500; i++) {
            assertEquals(value(i), records.next().value());
        }

        addIdleStreams(2 * MAX_IDLE, 1);
        bytes[CompressedBatches.HEADER] ^= 1;

        assertThrows(CorruptBatchException.class, () -> records.forEachRemaining(_ -> {}));
    }

    private static void addIdleStreams(int count, int reopenings) {
        for (int i = 0; i < count; i++) {
            var _ = IdleDecompressors.add(InputStream.nullInputStream(), reopenings);
        }
    }

    private static Iterator<Record> start(byte[] batch) {
        Iterator<Record> records = only(batch).iterator();
        assertEquals(value(0), records.next().value());
        return records;
    }

    private static int countRest(Iterator<Record> records) {
        int count = 0;
        while (records.hasNext()) {
            count++;
            assertEquals(value(count), records.next().value());
        }
        return count;
    }

    private static byte[] batch(Compression compression, int count) {
        RecordBatchBuilder builder = new RecordBatchBuilder().compression(compression);
        for (int i = 0; i < count; i++) {
            builder.append(0, null, value(i));
        }
        ByteBuffer built = builder.build().buffer();
        byte[] bytes = new byte[built.remaining()];
        built.get(bytes);
        return bytes;
    }

    private static ByteBuffer value(int index) {
        return utf8(index + "x".repeat(500));
    }
}
