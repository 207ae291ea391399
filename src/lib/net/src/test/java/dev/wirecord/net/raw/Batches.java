package dev.wirecord.net.raw;

import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Builds valid and invalid record batches as Base64, and describes fetched ones. */
final class Batches {

    static final int MAGIC = 16;
    static final int CRC = 17;
    static final int ATTRIBUTES = 21;
    static final int LAST_OFFSET_DELTA = 23;
    static final int MAX_TIMESTAMP = 35;
    static final int PRODUCER_ID = 43;
    static final int RECORD_COUNT = 57;

    /** Scenarios use smaller timestamps, so a larger one is the broker's time. */
    static final long BROKER_TIME = 1_000_000_000;

    private Batches() {}

    /** Returns a batch with one record per timestamp. */
    static RecordBatchBuilder at(long... timestamps) {
        return at(Compression.NONE, timestamps);
    }

    static RecordBatchBuilder at(Compression compression, long... timestamps) {
        RecordBatchBuilder batch = new RecordBatchBuilder().compression(compression);
        for (long timestamp : timestamps) {
            batch.append(timestamp, new byte[] {'k'}, new byte[] {'v'});
        }
        return batch;
    }

    static String encode(RecordBatchBuilder batch) {
        return encode(batch, bytes -> {});
    }

    /** Encodes a batch with a modified header. The CRC is recomputed unless the modification changed it. */
    static String encode(RecordBatchBuilder batch, Consumer<ByteBuffer> modification) {
        ByteBuffer built = batch.build().buffer();
        ByteBuffer bytes = ByteBuffer.allocate(built.remaining()).put(built);
        int original = bytes.getInt(CRC);
        modification.accept(bytes);
        if (bytes.getInt(CRC) == original) {
            CRC32C crc = new CRC32C();
            crc.update(bytes.array(), ATTRIBUTES, bytes.capacity() - ATTRIBUTES);
            bytes.putInt(CRC, (int) crc.getValue());
        }
        return Base64.getEncoder().encodeToString(bytes.array());
    }

    /** Describes the complete batches. Kafka may add a partial one, which clients discard. */
    static List<String> describe(MemoryRecords records) {
        List<String> batches = new ArrayList<>();
        for (RecordBatch batch : records.batches()) {
            StringBuilder text = new StringBuilder(
                    "%d-%d %s %s max=%s leaderEpoch=%d epoch=%d sequence=%d txn=%b control=%b valid=%b"
                            .formatted(
                                    batch.baseOffset(),
                                    batch.lastOffset(),
                                    batch.compressionType(),
                                    batch.timestampType(),
                                    time(batch.maxTimestamp()),
                                    batch.partitionLeaderEpoch(),
                                    batch.producerEpoch(),
                                    batch.baseSequence(),
                                    batch.isTransactional(),
                                    batch.isControlBatch(),
                                    batch.isValid()));
            batch.forEach(record -> text.append(" %d@%s:%s"
                    .formatted(
                            record.offset(),
                            time(record.timestamp()),
                            record.hasKey() ? StandardCharsets.UTF_8.decode(record.key()) : "null")));
            batches.add(text.toString());
        }
        return batches;
    }

    private static String time(long timestamp) {
        return timestamp > BROKER_TIME ? "now" : Long.toString(timestamp);
    }
}
