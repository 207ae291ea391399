package dev.wirecord.net.mock.log;

import dev.wirecord.record.Compression;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;

/** Recompresses a batch for a topic with an explicit compression.type. */
final class Recompression {

    private Recompression() {}

    static RecordBatch to(Compression compression, RecordBatch batch) {
        if (batch.compression() == compression || batch.recordCount() == 0) {
            return batch;
        }
        RecordBatchBuilder builder = new RecordBatchBuilder()
                .compression(compression)
                .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
                .transactional(batch.isTransactional());
        for (Record record : batch) {
            builder.append(record.timestamp(), record.key(), record.value(), record.headers());
        }
        return builder.build().iterator().next();
    }
}
