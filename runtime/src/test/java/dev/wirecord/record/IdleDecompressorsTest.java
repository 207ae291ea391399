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

    @Test
    void closesTheStreamThatHasBeenIdleLongest() throws IOException {
        List<InputStream> streams = Stream.generate(InputStream::nullInputStream)
                .limit(MAX_IDLE + 1)
                .toList();

        var entries = streams.stream().map(IdleDecompressors::add).toList();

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

    /** Each reopened stream would otherwise yield one more buffer of about 70 KiB, and the batch fills 60 of those. */
    @Test
    void anIteratorThatKeepsLosingItsDecompressorReadsLargerBuffers() {
        Iterator<Record> records = only(batch(Compression.ZSTD, 8000)).iterator();
        int buffers = 0;

        while (records.hasNext()) {
            if (Allocation.once(records::next) > 50_000) {
                buffers++;
                for (int i = 0; i < MAX_IDLE; i++) {
                    var _ = IdleDecompressors.add(InputStream.nullInputStream());
                }
            }
        }

        assertTrue(buffers > 2 && buffers < 12, buffers + " buffers");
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
