package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.MissingLibraryException;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.log.InvalidRecords.RecordError;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordCursor;
import dev.wirecord.record.Records;
import dev.wirecord.record.TimestampType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates a produced batch as a broker does, before the producer state is checked. */
public final class BatchCheck {

    private BatchCheck() {}

    /** Returns the only batch that a Produce request has for one partition. */
    public static RecordBatch only(Records records) {
        Iterator<RecordBatch> batches = records.iterator();
        try {
            if (!batches.hasNext()) {
                throw invalid("records must contain a batch");
            }
            RecordBatch batch = batches.next();
            if (batch.magic() != 2) {
                throw invalid("magic must be 2, but was " + batch.magic());
            }
            if (batches.hasNext()) {
                throw invalid("records must contain only one batch per partition");
            }
            return batch;
        } catch (CorruptBatchException e) {
            throw new ApiErrorException(KafkaError.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Rejects a batch that already has offsets. Only clients are held to this: a test may add batches that were fetched. */
    public static void requireNew(RecordBatch batch) {
        if (batch.baseOffset() != 0) {
            throw invalid("base offset must be 0, but was " + batch.baseOffset());
        }
    }

    /** Validates a batch, and returns the largest timestamp of its records, which its header need not have. */
    static long require(RecordBatch batch, LogSettings settings, long now) {
        if (batch.sizeInBytes() > settings.maxMessageBytes()) {
            throw new ApiErrorException(
                    KafkaError.MESSAGE_TOO_LARGE,
                    "batch size must be at most max.message.bytes (" + settings.maxMessageBytes() + "), but was "
                            + batch.sizeInBytes());
        }
        if (!batch.isChecksumValid()) {
            throw new ApiErrorException(KafkaError.CORRUPT_MESSAGE, "the batch is corrupt: CRC mismatch");
        }
        try {
            batch.requireValid();
            requireProducer(batch);
            if (batch.compression() == Compression.NONE || settings.isCompacted()) {
                return requireRecords(batch, settings, now);
            }
            return requireCompressed(batch, settings, now);
        } catch (CorruptBatchException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    private static void requireProducer(RecordBatch batch) {
        if (batch.recordCount() <= 0 || batch.lastOffset() - batch.baseOffset() + 1 != batch.recordCount()) {
            throw invalid(
                    "record count must be positive and match the batch's offset range, but was " + batch.recordCount());
        }
        if (batch.isControl()) {
            throw invalid("a producer must not write control records");
        }
        if (batch.producerId() >= 0 && batch.baseSequence() < 0) {
            throw invalid("base sequence of producer " + batch.producerId() + " must not be negative, but was "
                    + batch.baseSequence());
        }
    }

    /** Decompresses a batch only if its header is not enough: that is slow, and the codec's library may be missing. */
    private static long requireCompressed(RecordBatch batch, LogSettings settings, long now) {
        long max = batch.maxTimestamp();
        boolean needsEveryTimestamp = settings.maxBehindMs() < Long.MAX_VALUE && !settings.usesAppendTime();
        if (needsEveryTimestamp) {
            return requireRecords(batch, settings, now);
        }
        String error = timestampError(batch, max, settings, now);
        if (max >= 0 && error == null) {
            return max;
        }
        try {
            return requireRecords(batch, settings, now);
        } catch (MissingLibraryException e) {
            if (error != null) {
                throw new ApiErrorException(KafkaError.INVALID_TIMESTAMP, error);
            }
            return max;
        }
    }

    private static long requireRecords(RecordBatch batch, LogSettings settings, long now) {
        List<RecordError> errors = new ArrayList<>();
        long maxTimestamp = -1;
        RecordCursor cursor = batch.cursor();
        while (cursor.next()) {
            String timestampError = timestampError(batch, cursor.timestamp(), settings, now);
            if (settings.isCompacted() && cursor.keyLength() < 0) {
                errors.add(new RecordError(
                        cursor.index(), KafkaError.INVALID_RECORD, "records of a compacted topic must have a key"));
            } else if (timestampError != null) {
                errors.add(new RecordError(cursor.index(), KafkaError.INVALID_TIMESTAMP, timestampError));
            }
            maxTimestamp = Math.max(maxTimestamp, cursor.timestamp());
        }
        if (!errors.isEmpty()) {
            throw new InvalidRecords(errors);
        }
        return maxTimestamp;
    }

    private static @Nullable String timestampError(RecordBatch batch, long timestamp, LogSettings settings, long now) {
        if (timestamp < 0 || settings.usesAppendTime()) {
            return batch.timestampType() == TimestampType.LOG_APPEND_TIME
                    ? "a producer must not set the timestamp type LogAppendTime"
                    : null;
        }
        return now - timestamp > settings.maxBehindMs() || timestamp - now > settings.maxAheadMs()
                ? "timestamp " + timestamp + " is out of the allowed range around the broker's time " + now
                : null;
    }

    private static ApiErrorException invalid(String message) {
        return new ApiErrorException(KafkaError.INVALID_RECORD, message);
    }
}
