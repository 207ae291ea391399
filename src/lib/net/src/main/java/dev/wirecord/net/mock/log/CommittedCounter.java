package dev.wirecord.net.mock.log;

import java.util.IdentityHashMap;

/** Counts the {@link CommittedRecords} of growing logs, and reads only the batches that are new since its last call. */
public final class CommittedCounter {

    private record Counted(long logStart, long stableEnd, long records) {}

    // Not by partition, whose log is replaced when it is truncated or its topic is recreated.
    private final IdentityHashMap<PartitionLog, Counted> counted = new IdentityHashMap<>();

    /** Returns the number of committed records in a log. The caller holds the cluster lock. */
    public long count(PartitionLog log) {
        long start = log.startOffset();
        Counted before = counted.get(log);
        // Counting can resume only between batches, and the log start offset may be inside one.
        if (before == null || before.logStart() != start || before.stableEnd() == start) {
            before = new Counted(start, start, 0);
        }
        if (before.stableEnd() == log.highWatermark()) {
            return before.records();
        }
        Slice added = CommittedRecords.snapshot(log, before.stableEnd());
        long records = before.records() + CommittedRecords.count(added);
        counted.put(log, new Counted(start, added.stableEnd(), records));
        return records;
    }
}
