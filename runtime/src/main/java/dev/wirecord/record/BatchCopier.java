package dev.wirecord.record;

import dev.wirecord.error.InvalidValueException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Copies a batch with the header fields that a broker sets when it appends the batch to a log. */
@NullMarked
final class BatchCopier {

    private BatchCopier() {}

    static void copy(
            RecordBatch batch,
            ByteBuffer target,
            long baseOffset,
            int leaderEpoch,
            TimestampType timestampType,
            long maxTimestamp) {
        if (batch.magic() != 2) {
            throw new InvalidValueException("magic must be 2 to assign offsets, but was " + batch.magic());
        }
        long maxBaseOffset = Long.MAX_VALUE - Math.max(batch.int32(BatchHeader.LAST_OFFSET_DELTA), 0);
        if (baseOffset < 0 || baseOffset > maxBaseOffset) {
            throw new IllegalArgumentException(
                    "baseOffset must be from 0 to " + maxBaseOffset + ", but was " + baseOffset);
        }
        if (Objects.requireNonNull(timestampType, "timestampType") == TimestampType.NONE) {
            throw new IllegalArgumentException("timestampType must be CREATE_TIME or LOG_APPEND_TIME, but was NONE");
        }
        boolean changesChecksum = timestampType != batch.timestampType() || maxTimestamp != batch.maxTimestamp();
        if (changesChecksum) {
            batch.requireValid();
        }
        int start = target.position();
        target.put(batch.buffer());
        // A slice is big-endian, whatever the order of the target.
        ByteBuffer copy = target.slice(start, batch.sizeInBytes());
        copy.putLong(BatchHeader.BASE_OFFSET, baseOffset).putInt(BatchHeader.PARTITION_LEADER_EPOCH, leaderEpoch);
        if (changesChecksum) {
            setTimestamp(copy, timestampType, maxTimestamp);
        }
    }

    private static void setTimestamp(ByteBuffer batch, TimestampType type, long maxTimestamp) {
        int others = batch.getShort(BatchHeader.ATTRIBUTES) & ~BatchHeader.LOG_APPEND_TIME;
        int flag = type == TimestampType.LOG_APPEND_TIME ? BatchHeader.LOG_APPEND_TIME : 0;
        batch.putShort(BatchHeader.ATTRIBUTES, (short) (others | flag))
                .putLong(BatchHeader.MAX_TIMESTAMP, maxTimestamp);
        CRC32C crc = new CRC32C();
        crc.update(batch.position(BatchHeader.ATTRIBUTES));
        batch.putInt(BatchHeader.CRC, (int) crc.getValue());
    }
}
