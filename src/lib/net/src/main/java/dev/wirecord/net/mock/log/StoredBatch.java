package dev.wirecord.net.mock.log;

import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import dev.wirecord.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * A batch in a log: the producer's bytes with the header fields that the broker sets.
 *
 * @param baseOffset the offset of its first record
 * @param lastOffset the offset of its last record
 * @param maxTimestamp the largest timestamp of its records
 * @param start its byte position in the log
 * @param records the batch, which is never modified
 */
record StoredBatch(long baseOffset, long lastOffset, long maxTimestamp, long start, Records records) {

    /**
     * Copies a producer's batch, without modifying the original.
     *
     * @param appendTime the log append time, if it replaces the producer's timestamps
     */
    static StoredBatch of(RecordBatch batch, long baseOffset, int leaderEpoch, long start, OptionalLong appendTime) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        long maxTimestamp = appendTime.orElse(batch.maxTimestamp());
        TimestampType type = appendTime.isPresent() ? TimestampType.LOG_APPEND_TIME : batch.timestampType();
        batch.copyTo(ByteBuffer.wrap(bytes), baseOffset, leaderEpoch, type, maxTimestamp);
        return new StoredBatch(
                baseOffset,
                baseOffset + batch.lastOffset() - batch.baseOffset(),
                maxTimestamp,
                start,
                Records.of(bytes));
    }

    /** Returns the batch with the given max timestamp and CreateTime in its header, as a copy if that is a change. */
    static RecordBatch withMaxTimestamp(RecordBatch batch, long maxTimestamp) {
        if (batch.maxTimestamp() == maxTimestamp && batch.timestampType() == TimestampType.CREATE_TIME) {
            return batch;
        }
        byte[] bytes = new byte[batch.sizeInBytes()];
        // The log assigns the offset and epoch later.
        batch.copyTo(ByteBuffer.wrap(bytes), 0, -1, TimestampType.CREATE_TIME, maxTimestamp);
        return Records.of(bytes).iterator().next();
    }

    int sizeInBytes() {
        return records.sizeInBytes();
    }

    /** Returns the byte position after the batch, counted like {@link #start}. */
    long end() {
        return start + sizeInBytes();
    }

    RecordBatch batch() {
        return records.iterator().next();
    }
}
