package dev.wirecord.oracle.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.LegacyRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Filters and maps random logs that kafka-clients wrote, and reads the results with kafka-clients. */
class FilterAndMapTest {

    private static final int SEEDS = 60;
    private static final byte[] TRACE = {1, 2};

    @ParameterizedTest
    @EnumSource
    void filterMatchesTheLogCleaner(Compression compression) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Records log = compactedLog(seed, compression);
            int modulus = 2 + seed % 4;
            Records expected = clean(log, offset -> offset % modulus != 0);

            Records actual = log.filter(record -> record.offset() % modulus != 0);

            assertEquals(
                    batches(expected, FilterAndMapTest::header),
                    batches(actual, FilterAndMapTest::header),
                    "seed " + seed);
            assertEquals(
                    records(expected, FilterAndMapTest::fields),
                    records(actual, FilterAndMapTest::fields),
                    "seed " + seed);
            if (compression == Compression.NONE) {
                assertEquals(expected, actual, "seed " + seed);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void mapChangesOnlyKeyValueAndHeaders(Compression compression) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Records log = compactedLog(seed, compression);

            Records actual = changeOddOffsets(log);

            assertEquals(
                    batches(log, FilterAndMapTest::header), batches(actual, FilterAndMapTest::header), "seed " + seed);
            assertEquals(
                    records(log, FilterAndMapTest::changedFields),
                    records(actual, FilterAndMapTest::fields),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource
    void copiesUnchangedBatches(Compression compression) {
        for (int seed = 0; seed < SEEDS; seed++) {
            int magic = compression == Compression.ZSTD ? 2 : seed % 3;
            Records log = Records.of(KafkaBatches.write(new RandomPlans(seed).plan(magic, compression, 5)));

            assertEquals(log, log.filter(record -> true), "seed " + seed);
            assertEquals(log, log.map(record -> record), "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "ZSTD", mode = EnumSource.Mode.EXCLUDE)
    void convertsChangedLegacyBatches(Compression compression) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Records log = Records.of(KafkaBatches.write(new RandomPlans(seed).plan(seed % 2, compression, 5, 200)));

            Records filtered = log.filter(record -> record.offset() % 2 == 1);

            assertEquals(
                    records(log, FilterAndMapTest::fields).stream()
                            .filter(fields -> (long) fields.get(0) % 2 == 1)
                            .toList(),
                    records(filtered, FilterAndMapTest::fields),
                    "seed " + seed);
            assertEquals(
                    batches(log, RecordBatch::nextOffset), batches(filtered, RecordBatch::nextOffset), "seed " + seed);
            assertEquals(
                    records(log, FilterAndMapTest::changedFields),
                    records(changeOddOffsets(log), FilterAndMapTest::fields),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ABORT", "COMMIT"})
    void copiesTransactionMarkers(ControlRecordType type) {
        Records marker = Records.of(marker(type));

        assertEquals(marker, marker.filter(record -> false));
        assertEquals(marker, marker.map(record -> record.withKey(null)));
    }

    @Test
    void rejectsACorruptMessageInsideAValidLegacyWrapper() throws IOException {
        byte[] inner = legacyMessage(CompressionType.NONE, new byte[] {7});
        inner[inner.length - 1]++;
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(inner);
        }
        Records log = Records.of(legacyMessage(CompressionType.GZIP, compressed.toByteArray()));
        RecordBatch wrapper = kafka(log).batches().iterator().next();
        assertTrue(wrapper.isValid());
        assertFalse(((RecordBatch) wrapper.iterator().next()).isValid());

        CorruptBatchException error =
                assertThrows(CorruptBatchException.class, () -> log.map(record -> record.withKey(null)));

        assertTrue(error.getMessage().contains("checksum mismatch in the inner message"), error.getMessage());
        assertEquals(0, error.recordIndex().orElseThrow());
    }

    private static byte[] legacyMessage(CompressionType compression, byte[] value) {
        ByteWriter out = new ByteWriter();
        out.writeInt64(0);
        out.writeBytes(LegacyRecord.create((byte) 1, 5, null, value, compression, TimestampType.CREATE_TIME)
                .buffer());
        return out.toByteArray();
    }

    /** Returns a log with markers, offset gaps, empty batches and delete horizons. */
    private static Records compactedLog(int seed, Compression compression) {
        RandomPlans plans = new RandomPlans(seed);
        ByteWriter out = new ByteWriter();
        for (int count : new int[] {1, 9, 2}) {
            out.writeRaw(KafkaBatches.write(plans.plan(2, compression, count)));
            out.writeRaw(marker(ControlRecordType.ABORT));
        }
        return clean(Records.of(out.toByteArray()), offset -> offset % 9 != seed % 9);
    }

    private static ByteBuffer marker(ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(60, 1234, 3, 9, (short) 4, new EndTransactionMarker(type, 7))
                .buffer();
    }

    private static Records clean(Records log, LongPredicate retained) {
        MemoryRecords.RecordFilter filter = new MemoryRecords.RecordFilter(1_800_000_000_000L, 0) {
            @Override
            protected BatchRetentionResult checkBatchRetention(RecordBatch batch) {
                return new BatchRetentionResult(BatchRetention.RETAIN_EMPTY, false);
            }

            @Override
            protected boolean shouldRetainRecord(RecordBatch batch, Record record) {
                return batch.isControlBatch() || retained.test(record.offset());
            }
        };
        ByteBuffer target = ByteBuffer.allocate(2 * log.sizeInBytes() + 1000);
        kafka(log).filterTo(filter, target, BufferSupplier.NO_CACHING, Integer.MAX_VALUE);
        return Records.of(target.flip());
    }

    private static Records changeOddOffsets(Records log) {
        return log.map(record -> {
            if (record.offset() % 2 == 0) {
                return record;
            }
            List<RecordHeader> headers = new ArrayList<>(record.headers());
            headers.add(RecordHeader.of("trace", TRACE));
            return record.withHeaders(headers).withKey(record.value()).withValue(record.key());
        });
    }

    /** Returns the fields that a record should have after {@link #changeOddOffsets}. */
    private static List<Object> changedFields(Record record) {
        return record.offset() % 2 == 0
                ? fields(record)
                : Arrays.asList(
                        record.offset(),
                        record.timestamp(),
                        record.sequence(),
                        record.value(),
                        record.key(),
                        new RecordHeaders(record.headers()).add("trace", TRACE));
    }

    private static List<Object> fields(Record record) {
        return Arrays.asList(
                record.offset(),
                record.timestamp(),
                record.sequence(),
                record.key(),
                record.value(),
                new RecordHeaders(record.headers()));
    }

    private static List<Object> header(RecordBatch batch) {
        return List.of(
                batch.baseOffset(),
                batch.lastOffset(),
                batch.partitionLeaderEpoch(),
                batch.compressionType(),
                batch.timestampType(),
                batch.maxTimestamp(),
                batch.deleteHorizonMs(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.isTransactional(),
                batch.isControlBatch());
    }

    private static <T> List<T> batches(Records log, Function<RecordBatch, T> view) {
        List<T> views = new ArrayList<>();
        for (RecordBatch batch : kafka(log).batches()) {
            batch.ensureValid();
            views.add(view.apply(batch));
        }
        return views;
    }

    private static <T> List<T> records(Records log, Function<Record, T> view) {
        List<T> views = new ArrayList<>();
        kafka(log).records().forEach(record -> views.add(view.apply(record)));
        return views;
    }

    private static MemoryRecords kafka(Records log) {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(KafkaBatches.bytes(log.buffer())));
    }
}
