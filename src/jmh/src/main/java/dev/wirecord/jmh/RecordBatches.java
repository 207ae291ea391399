package dev.wirecord.jmh;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** Builds a batch of 1,000 records with its checksum, and reads it. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordBatches {

    @Param({"NONE", "GZIP", "SNAPPY", "LZ4", "ZSTD"})
    public String compression;

    private BatchSides sides;
    private byte[] batch;

    /** Verifies that each library reads the batch of the other, and that the uncompressed bytes are equal. */
    @Setup
    public void setUp(Blackhole sink) {
        sides = new BatchSides(compression);
        byte[] ours = BatchSides.bytes(sides.buildOurs().buffer());
        batch = BatchSides.bytes(sides.buildKafka().buffer());
        if (compression.equals("NONE") && !Arrays.equals(ours, batch)) {
            throw new IllegalStateException("the two batches differ");
        }
        if (BatchSides.readKafka(ours, sink) != BatchSides.readOurs(batch, sink)) {
            throw new IllegalStateException("the two readers differ");
        }
    }

    @Benchmark
    public int buildOurs() {
        return sides.buildOurs().sizeInBytes();
    }

    @Benchmark
    public int buildKafka() {
        return sides.buildKafka().sizeInBytes();
    }

    @Benchmark
    public long readOurs(Blackhole sink) {
        return BatchSides.readOurs(batch, sink);
    }

    @Benchmark
    public long readKafka(Blackhole sink) {
        return BatchSides.readKafka(batch, sink);
    }
}
