package dev.wirecord.jmh.batch;

import dev.wirecord.record.Records;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Filters LZ4 batches with a predicate that keeps every record, so that each batch is verified, read and copied. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class UnchangedBatches {

    @Param({"1", "30"})
    public int records;

    @Param({"100", "1000", "10000"})
    public int valueSize;

    private final BatchReaders readers = new BatchReaders();
    private final byte[][] batches = new byte[64][];
    private int index;

    /** Creates the batches, and verifies that both libraries keep the first one. */
    @Setup
    public void setUp() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < batches.length; i++) {
            SimpleRecord[] batch = new SimpleRecord[records];
            Arrays.setAll(batch, record -> new SimpleRecord(MixedBatches.text(random, valueSize)));
            batches[i] = Framing.LZ4.batch(batch);
        }
        ByteBuffer batch = ByteBuffer.wrap(batches[0]);
        if (!batch.equals(readers.filterOurs(batches[0]).buffer()) || !batch.equals(readers.filterKafka(batches[0]))) {
            throw new IllegalStateException("the filter has changed the batch");
        }
    }

    @Benchmark
    public Records filterOurs() {
        return readers.filterOurs(next());
    }

    @Benchmark
    public ByteBuffer filterKafka() {
        return readers.filterKafka(next());
    }

    private byte[] next() {
        index = index + 1 == batches.length ? 0 : index + 1;
        return batches[index];
    }
}
