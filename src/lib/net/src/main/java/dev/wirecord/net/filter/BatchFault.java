package dev.wirecord.net.filter;

import dev.wirecord.compression.SizeLimitException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.MissingLibraryException;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A filter's exception that says which record batch it could not read, and why. It keeps no reference to the batch. */
final class BatchFault {

    private final KafkaError error;
    private final Predicate<RecordBatch> isCulprit;

    private BatchFault(KafkaError error, Predicate<RecordBatch> isCulprit) {
        this.error = error;
        this.isCulprit = isCulprit;
    }

    /** Returns null if the exception is not about a batch. */
    static @Nullable BatchFault of(Throwable failure) {
        for (Throwable cause : Causes.of(failure).toList()) {
            if (cause instanceof MissingLibraryException missing) {
                String artifact = missing.artifact();
                return new BatchFault(
                        KafkaError.UNSUPPORTED_COMPRESSION_TYPE,
                        batch -> artifact.contains(batch.compression().kafkaName()));
            }
            if (cause instanceof CorruptBatchException corrupt) {
                long checksum = corrupt.checksum().orElse(-1);
                return new BatchFault(
                        corrupt.getCause() instanceof SizeLimitException
                                ? KafkaError.MESSAGE_TOO_LARGE
                                : KafkaError.CORRUPT_MESSAGE,
                        batch -> batch.checksum() == checksum);
            }
        }
        return null;
    }

    /** Returns the error for a producer. Consumers handle only CORRUPT_MESSAGE. */
    KafkaError produceError() {
        return error;
    }

    /** Returns whether the records have the batch, or cannot be split into batches. It decompresses nothing. */
    boolean isIn(@Nullable Records records) {
        try {
            for (RecordBatch batch : records == null ? Records.EMPTY : records) {
                if (isCulprit.test(batch)) {
                    return true;
                }
            }
            return false;
        } catch (CorruptBatchException e) {
            return true;
        }
    }
}
