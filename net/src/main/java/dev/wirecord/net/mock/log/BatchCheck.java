package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.MissingLibraryException;
import dev.wirecord.net.mock.Refusal;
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

/** Whether a broker accepts what a producer sent for one partition, before it looks at the producer's other batches. */
public final class BatchCheck {

    private BatchCheck() {}

    /** Returns the only batch that a Produce request has for one partition. */
    public static RecordBatch only(Records records) {
        Iterator<RecordBatch> batches = records.iterator();
        try {
            if (!batches.hasNext()) {
                throw invalid("There is no batch.");
            }
            RecordBatch batch = batches.next();
            if (batch.magic() != 2) {
                throw invalid("The batch has magic " + batch.magic() + ", and 2 is needed.");
            }
            if (batches.hasNext()) {
                throw invalid("There is more than one batch for the partition.");
            }
            return batch;
        } catch (CorruptBatchException e) {
            throw new Refusal(KafkaError.CORRUPT_MESSAGE, String.valueOf(e.getMessage()));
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
            throw new Refusal(
                    KafkaError.MESSAGE_TOO_LARGE,
                    "The batch has " + batch.sizeInBytes() + " bytes, and max.message.bytes is "
                            + settings.maxMessageBytes() + ".");
        }
        if (!batch.isChecksumValid()) {
            throw new Refusal(KafkaError.CORRUPT_MESSAGE, "The checksum is wrong.");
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
            throw invalid("The offsets of the batch do not fit to its " + batch.recordCount() + " records.");
        }
        if (batch.isControl()) {
            throw invalid("Producers do not write control records.");
        }
        if (batch.producerId() >= 0 && batch.baseSequence() < 0) {
            throw invalid("The batch of producer " + batch.producerId() + " has no sequence number.");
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
                throw new Refusal(KafkaError.INVALID_TIMESTAMP, error);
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
                        cursor.index(),
                        KafkaError.INVALID_RECORD,
                        "The topic is compacted, so every record needs a key."));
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
                ? "The timestamp " + timestamp + " is too far from the broker's time, which is " + now + "."
                : null;
    }

    private static Refusal invalid(String message) {
        return new Refusal(KafkaError.INVALID_RECORD, message);
    }
}
