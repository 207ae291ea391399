package dev.wirecord.explorer.storage;

import dev.wirecord.record.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An index next to its segment: compares its entries with the batches, as they come. */
abstract class Index<E extends IndexEntry> implements Closeable {

    private final IndexReader<E> entries;
    private final Consumer<String> faults;
    private @Nullable E next;

    Index(IndexReader<E> entries, Consumer<String> faults) throws IOException {
        this.entries = entries;
        this.faults = faults;
        this.next = entries.next().orElse(null);
    }

    /**
     * Begins to compare.
     *
     * @param faults is told of each entry that does not fit
     */
    static Index<?> open(Path file, FileKind kind, Consumer<String> faults) throws IOException {
        return switch (kind) {
            case OFFSET_INDEX -> new OffsetIndex(offsets(file), faults);
            case TIME_INDEX -> new TimeIndex(times(file), faults);
            case TRANSACTION_INDEX -> new TransactionIndex(aborts(file), faults);
            default -> throw new IllegalArgumentException(kind + " is not an index");
        };
    }

    /** The entries of an index. */
    static IndexReader<?> entries(Path file, FileKind kind) throws IOException {
        return switch (kind) {
            case OFFSET_INDEX -> offsets(file);
            case TIME_INDEX -> times(file);
            case TRANSACTION_INDEX -> aborts(file);
            default -> throw new IllegalArgumentException(kind + " is not an index");
        };
    }

    private static IndexReader<IndexEntry.OfOffset> offsets(Path file) throws IOException {
        long base = FileKind.baseOffset(file);
        return new IndexReader<>(file, IndexEntry.OfOffset.SIZE, bytes -> IndexEntry.OfOffset.read(bytes, base));
    }

    private static IndexReader<IndexEntry.OfTime> times(Path file) throws IOException {
        long base = FileKind.baseOffset(file);
        return new IndexReader<>(file, IndexEntry.OfTime.SIZE, bytes -> IndexEntry.OfTime.read(bytes, base));
    }

    private static IndexReader<IndexEntry.OfAbort> aborts(Path file) throws IOException {
        return new IndexReader<>(file, IndexEntry.OfAbort.SIZE, IndexEntry.OfAbort::read);
    }

    /** Goes on to the next batch of the segment. */
    final void compare(RecordBatch batch) throws IOException {
        reach(batch);
        for (E entry = next; entry != null && isReached(entry, batch); entry = next) {
            check(entry, batch);
            next = entries.next().orElse(null);
        }
    }

    /** The segment has ended: entries that are left do not fit. */
    final void end() throws IOException {
        pending().forEach(this::isBehind);
        for (E entry = next; entry != null; entry = next) {
            isBehind(entry);
            next = entries.next().orElse(null);
        }
    }

    private void isBehind(E entry) {
        fault(entry, "it is beyond the end of the segment");
    }

    /** Says what is wrong with an entry. */
    final void fault(E entry, String reason) {
        faults.accept(entry.text() + ": " + reason);
    }

    /** Entries that have been reached and need a later batch. */
    List<E> pending() {
        return List.of();
    }

    /** Takes notice of a batch. */
    abstract void reach(RecordBatch batch);

    /** Whether an entry is about this batch or an earlier one. */
    abstract boolean isReached(E entry, RecordBatch batch);

    /** Compares an entry with the batch that has reached it. */
    abstract void check(E entry, RecordBatch batch);

    @Override
    public void close() throws IOException {
        entries.close();
    }

    /** Says where batches begin. Followers before Kafka 4 had one entry for several, with the last offset of all. */
    private static final class OffsetIndex extends Index<IndexEntry.OfOffset> {

        private final List<IndexEntry.OfOffset> pending = new ArrayList<>();

        OffsetIndex(IndexReader<IndexEntry.OfOffset> entries, Consumer<String> faults) throws IOException {
            super(entries, faults);
        }

        @Override
        List<IndexEntry.OfOffset> pending() {
            return pending;
        }

        @Override
        void reach(RecordBatch batch) {
            pending.removeIf(entry -> {
                if (entry.offset() < batch.lastOffset()) {
                    fault(entry, "no batch ends with this offset");
                }
                return entry.offset() <= batch.lastOffset();
            });
        }

        @Override
        boolean isReached(IndexEntry.OfOffset entry, RecordBatch batch) {
            return entry.position() <= batch.position();
        }

        @Override
        void check(IndexEntry.OfOffset entry, RecordBatch batch) {
            if (entry.position() < batch.position()) {
                fault(entry, "no batch starts at this position");
            } else if (entry.offset() < batch.lastOffset()) {
                fault(entry, "the batch there ends with offset " + batch.lastOffset());
            } else if (entry.offset() > batch.lastOffset()) {
                pending.add(entry);
            }
        }
    }

    /** Says what the largest timestamp is up to an offset. */
    private static final class TimeIndex extends Index<IndexEntry.OfTime> {

        private long largest = Long.MIN_VALUE;

        TimeIndex(IndexReader<IndexEntry.OfTime> entries, Consumer<String> faults) throws IOException {
            super(entries, faults);
        }

        @Override
        void reach(RecordBatch batch) {
            largest = Math.max(largest, batch.maxTimestamp());
        }

        @Override
        boolean isReached(IndexEntry.OfTime entry, RecordBatch batch) {
            return entry.offset() <= batch.lastOffset();
        }

        @Override
        void check(IndexEntry.OfTime entry, RecordBatch batch) {
            if (entry.timestamp() != largest) {
                fault(entry, "the largest timestamp up to this offset is " + RecordLines.time(largest));
            }
        }
    }

    /** Says which transactions were aborted. */
    private static final class TransactionIndex extends Index<IndexEntry.OfAbort> {

        TransactionIndex(IndexReader<IndexEntry.OfAbort> entries, Consumer<String> faults) throws IOException {
            super(entries, faults);
        }

        @Override
        void reach(RecordBatch batch) {}

        @Override
        boolean isReached(IndexEntry.OfAbort entry, RecordBatch batch) {
            return entry.lastOffset() <= batch.lastOffset();
        }

        @Override
        void check(IndexEntry.OfAbort entry, RecordBatch batch) {
            boolean isMarker = batch.isControl()
                    && batch.producerId() == entry.producerId()
                    && batch.lastOffset() == entry.lastOffset();
            if (!isMarker) {
                fault(entry, "no transaction of this producer ends there");
            }
        }
    }
}
