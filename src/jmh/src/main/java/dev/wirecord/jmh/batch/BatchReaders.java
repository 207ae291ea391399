package dev.wirecord.jmh.batch;

import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.openjdk.jmh.infra.Blackhole;

/** Reads, decompresses and rebuilds one batch with either library. */
final class BatchReaders {

    // A consumer keeps one for all of its fetches.
    private final BufferSupplier buffers = BufferSupplier.create();

    /** Passes on the key, the value and the headers of each record, and returns a checksum of the rest. */
    long readOurs(byte[] bytes, Blackhole sink) {
        long sum = 0;
        for (Record record : ours(bytes)) {
            sink.consume(record.key());
            sink.consume(record.value());
            for (RecordHeader header : record.headers()) {
                sink.consume(header.value());
                sum += header.key().length();
            }
            sum += record.offset() + record.timestamp();
        }
        return sum;
    }

    /** Reads as {@link #readOurs} does. */
    long readKafka(byte[] bytes, Blackhole sink) {
        long sum = 0;
        try (var records = kafka(bytes).streamingIterator(buffers)) {
            while (records.hasNext()) {
                var record = records.next();
                sink.consume(record.key());
                sink.consume(record.value());
                for (Header header : record.headers()) {
                    sink.consume(header.value());
                    sum += header.key().length();
                }
                sum += record.offset() + record.timestamp();
            }
        }
        return sum;
    }

    ByteBuffer decompressOurs(byte[] bytes) {
        return ours(bytes).decompressed();
    }

    ByteBuffer decompressKafka(byte[] bytes) throws IOException {
        try (InputStream records = kafka(bytes).recordInputStream(buffers)) {
            return ByteBuffer.wrap(records.readAllBytes());
        }
    }

    /** Verifies the checksum, and builds a new batch in which each value lacks its first byte. */
    Records mapOurs(byte[] bytes) {
        return Records.of(bytes).map(record -> record.withValue(record.value().position(1)));
    }

    /** Rebuilds as {@link #mapOurs} does. */
    MemoryRecords mapKafka(byte[] bytes) {
        DefaultRecordBatch batch = kafka(bytes);
        // Enough for any framing, so that the buffer never grows.
        ByteBuffer buffer = ByteBuffer.allocate(bytes.length + bytes.length / 4 + 64);
        Compression compression = Compression.of(batch.compressionType()).build();
        MemoryRecordsBuilder mapped =
                MemoryRecords.builder(buffer, compression, batch.timestampType(), batch.baseOffset());
        try (var records = batch.streamingIterator(buffers)) {
            while (records.hasNext()) {
                var record = records.next();
                mapped.appendWithOffset(
                        record.offset(),
                        record.timestamp(),
                        record.key(),
                        record.value().position(1),
                        record.headers());
            }
        }
        return mapped.build();
    }

    /** Verifies the checksum, and copies the batch if every record has a value. */
    Records filterOurs(byte[] bytes) {
        return Records.of(bytes).filter(record -> record.value() != null);
    }

    /** Filters as {@link #filterOurs} does, with less work than {@code MemoryRecords.filterTo}, which collects the records. */
    ByteBuffer filterKafka(byte[] bytes) {
        DefaultRecordBatch batch = kafka(bytes);
        try (var records = batch.streamingIterator(buffers)) {
            while (records.hasNext()) {
                if (records.next().value() == null) {
                    throw new IllegalStateException("every record must have a value");
                }
            }
        }
        ByteBuffer copy = ByteBuffer.allocate(bytes.length);
        batch.writeTo(copy);
        return copy.flip();
    }

    private static RecordBatch ours(byte[] bytes) {
        return Records.of(bytes).iterator().next();
    }

    /** Returns the batch after verifying its checksum, as a consumer does. */
    static DefaultRecordBatch kafka(byte[] bytes) {
        var batch = (DefaultRecordBatch) MemoryRecords.readableRecords(ByteBuffer.wrap(bytes))
                .batches()
                .iterator()
                .next();
        batch.ensureValid();
        return batch;
    }
}
