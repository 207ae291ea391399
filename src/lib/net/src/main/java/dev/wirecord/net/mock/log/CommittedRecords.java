package dev.wirecord.net.mock.log;

import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a log as a read_committed consumer does: without markers, aborted transactions and open transactions. */
public final class CommittedRecords {

    private CommittedRecords() {}

    /** Copies the committed batches of a log. The caller holds the cluster lock. */
    public static Slice snapshot(PartitionLog log) {
        return snapshot(log, log.startOffset());
    }

    static Slice snapshot(PartitionLog log, long offset) {
        return log.read(offset, Integer.MAX_VALUE, true, true).orElseThrow();
    }

    /** Decodes the records of a snapshot in offset order. This may decompress, and needs no lock. */
    public static List<Record> of(Slice snapshot) {
        return batches(snapshot)
                .flatMap(CommittedRecords::stream)
                .filter(record -> record.offset() >= snapshot.logStart())
                .toList();
    }

    /** Counts the records of a snapshot by its batch headers. A log accepts no batch with gaps in its offsets. */
    static long count(Slice snapshot) {
        return batches(snapshot)
                .mapToLong(batch -> batch.lastOffset() + 1 - Math.max(batch.baseOffset(), snapshot.logStart()))
                .sum();
    }

    private static Stream<RecordBatch> batches(Slice snapshot) {
        return stream(snapshot.records()).filter(batch -> !batch.isControl() && !snapshot.isAborted(batch));
    }

    private static <T> Stream<T> stream(Iterable<T> some) {
        return StreamSupport.stream(some.spliterator(), false);
    }
}
