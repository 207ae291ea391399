package dev.wirecord.net.mock.log;

import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.util.List;

/**
 * The result of reading a log.
 *
 * @param records whole batches, the first of which may begin before the requested offset
 * @param aborted the aborted transactions that have records among them
 * @param logStart the log start offset
 * @param stableEnd the last stable offset
 * @param highWatermark the high watermark
 */
public record Slice(
        Records records, List<AbortedTransaction> aborted, long logStart, long stableEnd, long highWatermark) {

    /** Returns whether a batch belongs to an aborted transaction. */
    public boolean isAborted(RecordBatch batch) {
        return batch.isTransactional()
                && aborted.stream()
                        .anyMatch(transaction -> transaction.producerId() == batch.producerId()
                                && transaction.firstOffset() <= batch.baseOffset()
                                && transaction.lastOffset() >= batch.baseOffset());
    }
}
