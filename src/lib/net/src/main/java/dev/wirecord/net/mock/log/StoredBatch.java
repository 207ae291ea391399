package dev.wirecord.net.mock.log;

import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import dev.wirecord.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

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

    private static final int LEADER_EPOCH = 12;
    private static final int CHECKSUM = 17;
    private static final int ATTRIBUTES = 21;
    private static final int MAX_TIMESTAMP = 35;
    private static final int LOG_APPEND_TIME = 0x08;

    /**
     * Copies a producer's batch, without modifying the original.
     *
     * @param appendTime the log append time, if it replaces the producer's timestamps
     */
    static StoredBatch of(RecordBatch batch, long baseOffset, int leaderEpoch, long start, OptionalLong appendTime) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        ByteBuffer.wrap(bytes).putLong(0, baseOffset).putInt(LEADER_EPOCH, leaderEpoch);
        appendTime.ifPresent(time -> stamp(bytes, time, LOG_APPEND_TIME));
        return new StoredBatch(
                baseOffset,
                baseOffset + batch.lastOffset() - batch.baseOffset(),
                appendTime.orElse(batch.maxTimestamp()),
                start,
                Records.of(bytes));
    }

    /** Returns the batch with the given max timestamp and CreateTime in its header, as a copy if that is a change. */
    static RecordBatch withMaxTimestamp(RecordBatch batch, long maxTimestamp) {
        if (batch.maxTimestamp() == maxTimestamp && batch.timestampType() == TimestampType.CREATE_TIME) {
            return batch;
        }
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.buffer().get(bytes);
        stamp(bytes, maxTimestamp, 0);
        return Records.of(bytes).iterator().next();
    }

    private static void stamp(byte[] bytes, long time, int timestampType) {
        ByteBuffer header = ByteBuffer.wrap(bytes);
        header.putShort(ATTRIBUTES, (short) ((header.getShort(ATTRIBUTES) & ~LOG_APPEND_TIME) | timestampType));
        header.putLong(MAX_TIMESTAMP, time);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, ATTRIBUTES, bytes.length - ATTRIBUTES);
        header.putInt(CHECKSUM, (int) checksum.getValue());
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
