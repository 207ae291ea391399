package dev.wirecord.record;

import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.record.Batches.utf8;
import static dev.wirecord.record.CompressedBatches.MIB;
import static dev.wirecord.record.CompressedBatches.RECORD;
import static dev.wirecord.record.CompressedBatches.batch;
import static dev.wirecord.record.CompressedBatches.zeros;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.InvalidValueException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Edge cases and errors of {@link Records#filter} and {@link Records#map}. */
class BatchRewriterTest {

    private final byte[] single = batch(Compression.NONE, 1, RECORD);

    @Test
    void rejectsEveryFlippedBitThatTheChecksumCovers() {
        for (int bit = BatchHeader.CRC * 8; bit < single.length * 8; bit++) {
            byte[] corrupt = single.clone();
            corrupt[bit / 8] ^= (byte) (1 << (bit % 8));
            Records records = Records.of(corrupt);

            assertThrows(CorruptBatchException.class, () -> records.filter(record -> fail("corrupt record")));
            assertThrows(CorruptBatchException.class, () -> records.map(record -> fail("corrupt record")));
        }
    }

    @Test
    void rejectsRecordsThatTheHeaderDoesNotCount() {
        Records records = Records.of(batch(Compression.NONE, 1, concat(RECORD, RECORD)));

        assertEquals(
                "record count is 1, but trailing bytes follow the last record",
                assertThrows(CorruptBatchException.class, () -> records.filter(record -> true))
                        .reason());
    }

    @Test
    void copiesButDoesNotChangeABatchWithDuplicateOffsets() {
        Records records = Records.of(batch(Compression.NONE, 2, concat(RECORD, RECORD)));

        assertEquals(records, records.map(record -> record));
        assertThrows(InvalidValueException.class, () -> records.map(record -> record.withKey(null)));
    }

    @Test
    void keepsOnlyOffsetAndLengthOfATruncatedBatch() {
        byte[] two = concat(single, single);
        for (int size = 0; size < two.length; size++) {
            int partial = size % single.length;
            Records expected = Records.of(two, 0, size - partial + Math.min(partial, 12));

            assertEquals(expected, Records.of(two, 0, size).filter(record -> true));
        }
    }

    @Test
    void enforcesAndInheritsDecompressionLimits() {
        DecompressionLimits limits = new DecompressionLimits(MIB, Integer.MAX_VALUE);
        Records enlarged = zeros(Compression.GZIP, 1)
                .withLimits(limits)
                .filter(record -> true)
                .map(record -> record.withValue(ByteBuffer.allocate(2 * MIB)));

        CorruptBatchException error = assertThrows(CorruptBatchException.class, () -> enlarged.filter(record -> true));
        assertTrue(error.getMessage().contains("decompress"), error.getMessage());
    }

    @Test
    void callsThePredicateOncePerRecord() {
        RecordBatchBuilder builder = new RecordBatchBuilder().compression(Compression.GZIP);
        List.of("a", "b", "c", "d").forEach(value -> builder.append(0, null, utf8(value)));
        List<Long> seen = new ArrayList<>();

        builder.build().filter(record -> seen.add(record.offset()) && record.offset() != 2);

        assertEquals(List.of(0L, 1L, 2L, 3L), seen);
    }

    @Test
    void resultIsIndependentOfADirectInputBuffer() {
        ByteBuffer direct = ByteBuffer.allocateDirect(single.length).put(single).flip();

        Records result = Records.of(direct).filter(record -> true);
        direct.put(new byte[single.length]);

        assertEquals(Records.of(single), result);
    }

    @Test
    void rejectsNullFromTheMapper() {
        NullPointerException error = assertThrows(
                NullPointerException.class, () -> Records.of(single).map(record -> null));

        assertEquals("mapper returned null for offset 0; use filter to drop records", error.getMessage());
    }

    @Test
    void propagatesAnExceptionFromTheMapper() {
        IllegalStateException failure = new IllegalStateException();
        Records records = zeros(Compression.ZSTD, 1);

        assertSame(
                failure,
                assertThrows(
                        IllegalStateException.class,
                        () -> records.map(record -> {
                            throw failure;
                        })));
    }

    @Test
    void takesNeitherOffsetNorTimestampFromARecordOfAnotherBatch() {
        Record other = first(new RecordBatchBuilder()
                .baseOffset(9)
                .append(7, null, utf8("other"))
                .build());

        Record result = first(zeros(Compression.NONE, 1).map(record -> other));

        assertEquals(List.of(0L, 0L, utf8("other")), List.of(result.offset(), result.timestamp(), result.value()));
    }

    @Test
    void changedRecordCopiesTheRemainingBytes() {
        Record original = first(Records.of(single));
        ByteBuffer value = utf8("-new").position(1);

        Record changed = original.withKey(null).withValue(value);
        value.put(1, (byte) 0);

        assertNull(changed.key());
        assertEquals(utf8("new"), changed.value());
        assertEquals(1, value.position());
        assertEquals(utf8("v"), original.value());
    }

    private static Record first(Records records) {
        return records.iterator().next().iterator().next();
    }
}
