package dev.wirecord.net.mock.log;

import dev.wirecord.record.Record;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a log as a read_committed consumer does: without markers, aborted transactions and open transactions. */
public final class CommittedRecords {

    private CommittedRecords() {}

    /** Copies the committed batches of a log. The caller holds the cluster lock. */
    public static Slice snapshot(PartitionLog log) {
        return log.read(log.startOffset(), Integer.MAX_VALUE, true, true).orElseThrow();
    }

    /** Decodes the records of a snapshot in offset order. This may decompress, and needs no lock. */
    public static List<Record> of(Slice snapshot) {
        return stream(snapshot.records())
                .filter(batch -> !batch.isControl() && !snapshot.isAborted(batch))
                .flatMap(CommittedRecords::stream)
                .filter(record -> record.offset() >= snapshot.logStart())
                .toList();
    }

    private static <T> Stream<T> stream(Iterable<T> some) {
        return StreamSupport.stream(some.spliterator(), false);
    }
}
