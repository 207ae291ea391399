package dev.wirecord.record;

import java.util.concurrent.atomic.AtomicBoolean;

/** Warns once that a batch without records makes consumers skip an offset. Thread-safe. */
final class EmptyBatchWarning {

    private static final AtomicBoolean IS_LOGGED = new AtomicBoolean();

    private EmptyBatchWarning() {}

    static void logOnce() {
        if (IS_LOGGED.compareAndSet(false, true)) {
            // Looked up only here, so that building batches does not initialize the logging system.
            System.getLogger(RecordBatchBuilder.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "RecordBatchBuilder built a batch without records. It still takes an offset, so a consumer"
                                    + " that fetches it skips a record. Use Records.EMPTY if recordCount() is 0, or set"
                                    + " lastOffset for a deliberate gap. This is logged once");
        }
    }
}
