package dev.wirecord.jmh.batch;

import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;

/**
 * Builds the same batches with either library. Each record has a key, a JSON value and two headers. Successive batches have
 * different records, and start again after {@link #RECORDS} of them.
 */
final class BatchWriters {

    static final int RECORDS = 1_000;

    private static final long TIME = 1_700_000_000_000L;
    private static final List<String> EVENTS = List.of("view", "search", "purchase", "login");
    private static final List<String> COUNTRIES = List.of("de", "fr", "it", "us", "jp");

    private final byte[][] keys = new byte[RECORDS][];
    private final byte[][] values = new byte[RECORDS][];
    private final List<List<RecordHeader>> headers = new ArrayList<>();
    private final Header[][] kafkaHeaders = new Header[RECORDS][];
    private final RecordBatchBuilder builder = new RecordBatchBuilder();
    private final ByteBuffer buffer = ByteBuffer.allocate(400 * RECORDS);
    private final Compression ours;
    private final org.apache.kafka.common.compress.Compression kafka;
    private final int batchRecords;
    private int next;

    BatchWriters(String compression, int batchRecords) {
        this.batchRecords = batchRecords;
        ours = Compression.valueOf(compression);
        kafka = org.apache.kafka.common.compress.Compression.of(CompressionType.valueOf(compression))
                .build();
        Random random = new Random(1);
        for (int i = 0; i < RECORDS; i++) {
            String event = EVENTS.get(random.nextInt(EVENTS.size()));
            byte[] traceId = ascii(HexFormat.of().toHexDigits(random.nextLong()));
            keys[i] = ascii("user-" + random.nextInt(100_000));
            values[i] = value(random, event);
            headers.add(List.of(RecordHeader.of("trace-id", traceId), RecordHeader.of("type", event)));
            kafkaHeaders[i] = new Header[] {kafkaHeader("trace-id", traceId), kafkaHeader("type", ascii(event))};
        }
    }

    private static byte[] value(Random random, String event) {
        return ascii(String.format(
                Locale.ROOT,
                "{\"id\":%06d,\"user\":\"user-%04d\",\"event\":\"%-8s\",\"path\":\"/products/%03d\",\"ms\":%05d,\"country\":\"%s\"}",
                random.nextInt(1_000_000),
                random.nextInt(1_000),
                event,
                random.nextInt(300),
                random.nextInt(20_000),
                COUNTRIES.get(random.nextInt(COUNTRIES.size()))));
    }

    private static Header kafkaHeader(String key, byte[] value) {
        return new org.apache.kafka.common.header.internals.RecordHeader(key, value);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Builds the next batch in a reused buffer, as {@link #buildKafka} does. */
    Records buildOurs() {
        builder.compression(ours);
        int first = nextBatch();
        for (int i = first; i < first + batchRecords; i++) {
            builder.append(TIME + i, keys[i], values[i], headers.get(i));
        }
        return builder.buildView();
    }

    MemoryRecords buildKafka() {
        buffer.clear();
        MemoryRecordsBuilder batch = MemoryRecords.builder(buffer, kafka, TimestampType.CREATE_TIME, 0L);
        int first = nextBatch();
        for (int i = first; i < first + batchRecords; i++) {
            batch.append(TIME + i, keys[i], values[i], kafkaHeaders[i]);
        }
        return batch.build();
    }

    /** Returns the index of the next batch's first record. */
    private int nextBatch() {
        int first = next + batchRecords > RECORDS ? 0 : next;
        next = first + batchRecords;
        return first;
    }
}
