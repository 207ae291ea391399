package dev.wirecord.net.filter;

import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Collects the batches that a consumer gets for one partition. */
final class FetchedBatches {

    private final Records original;
    private final List<ByteBuffer> batches = new ArrayList<>();

    private int size;
    private boolean isChanged;

    FetchedBatches(Records original) {
        this.original = original;
    }

    /**
     * Runs the tasks of a response's partitions, from a random one on. In a fixed order, the first partitions could use up the
     * limit of every response.
     */
    static void runInTurn(List<Runnable> partitions) {
        int first = partitions.isEmpty() ? 0 : ThreadLocalRandom.current().nextInt(partitions.size());
        for (int i = 0; i < partitions.size(); i++) {
            partitions.get((first + i) % partitions.size()).run();
        }
    }

    void add(BatchMapper.Result result) {
        batches.add(result.bytes());
        size += result.bytes().remaining();
        isChanged |= result.isChanged();
    }

    /** Notes that a batch is left out. */
    void skip() {
        isChanged = true;
    }

    boolean isEmpty() {
        return size == 0;
    }

    boolean isOriginal() {
        return !isChanged && size == original.sizeInBytes();
    }

    /** Returns the batches that were added, and so never a truncated one, whose records the mapper has not seen. */
    Records toRecords() {
        if (!isChanged) {
            return original.slice(0, size);
        }
        ByteBuffer joined = ByteBuffer.allocate(size);
        batches.forEach(batch -> joined.put(batch.duplicate()));
        return Records.of(joined.flip());
    }
}
