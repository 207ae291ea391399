package dev.wirecord.jmh.batch;

import dev.wirecord.record.Records;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** Reads, decompresses, rebuilds and builds record batches of several sizes and framings. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RecordBatches {

    @Param({"1", "30", "1000"})
    public int records;

    private final BatchReaders readers = new BatchReaders();

    /** Batches that the invocations take in turn. */
    public abstract static class Batches {

        private byte[][] batches = {};
        private int index;

        /** Creates the batches, and verifies that both libraries get the same results for the first one. */
        final void create(String framing, RecordBatches benchmark, Blackhole sink) throws IOException {
            batches = Framing.valueOf(framing).batches(benchmark.records);
            BatchReaders readers = benchmark.readers;
            byte[] batch = batches[0];
            if (readers.readKafka(batch, sink) != readers.readOurs(batch, sink)
                    || !readers.decompressKafka(batch).equals(readers.decompressOurs(batch))) {
                throw new IllegalStateException("the two readers differ");
            }
            requireSameRecords(readers, readers.mapOurs(batch), readers.mapKafka(batch));
        }

        final byte[] next() {
            index = index + 1 == batches.length ? 0 : index + 1;
            return batches[index];
        }
    }

    @State(Scope.Thread)
    public static class AnyBatches extends Batches {

        @Param({"NONE", "GZIP", "SNAPPY", "SNAPPY_RAW", "LZ4", "LZ4_4MIB", "ZSTD", "ZSTD_SIZED"})
        public String framing;

        @Setup
        public void setUp(RecordBatches benchmark, Blackhole sink) throws IOException {
            create(framing, benchmark, sink);
        }
    }

    @State(Scope.Thread)
    public static class CompressedBatches extends Batches {

        @Param({"GZIP", "SNAPPY", "SNAPPY_RAW", "LZ4", "LZ4_4MIB", "ZSTD", "ZSTD_SIZED"})
        public String framing;

        @Setup
        public void setUp(RecordBatches benchmark, Blackhole sink) throws IOException {
            create(framing, benchmark, sink);
        }
    }

    @State(Scope.Thread)
    public static class NewBatches {

        @Param({"NONE", "GZIP", "SNAPPY", "LZ4", "ZSTD"})
        public String compression;

        private BatchWriters writers;

        @Setup
        public void setUp(RecordBatches benchmark) throws IOException {
            writers = new BatchWriters(compression, benchmark.records);
            requireSameRecords(
                    benchmark.readers,
                    writers.buildOurs(),
                    new BatchWriters(compression, benchmark.records).buildKafka());
        }
    }

    /** Verifies that each library decompresses the batch of the other to the same bytes. */
    private static void requireSameRecords(BatchReaders readers, Records ours, MemoryRecords kafka) throws IOException {
        ByteBuffer records = readers.decompressKafka(Utils.toArray(ours.buffer()));
        if (!records.equals(readers.decompressOurs(Utils.toArray(kafka.buffer())))) {
            throw new IllegalStateException("the two batches differ");
        }
    }

    @Benchmark
    public long readOurs(AnyBatches batches, Blackhole sink) {
        return readers.readOurs(batches.next(), sink);
    }

    @Benchmark
    public long readKafka(AnyBatches batches, Blackhole sink) {
        return readers.readKafka(batches.next(), sink);
    }

    @Benchmark
    public ByteBuffer decompressOurs(CompressedBatches batches) {
        return readers.decompressOurs(batches.next());
    }

    @Benchmark
    public ByteBuffer decompressKafka(CompressedBatches batches) throws IOException {
        return readers.decompressKafka(batches.next());
    }

    @Benchmark
    public Records mapOurs(AnyBatches batches) {
        return readers.mapOurs(batches.next());
    }

    @Benchmark
    public MemoryRecords mapKafka(AnyBatches batches) {
        return readers.mapKafka(batches.next());
    }

    @Benchmark
    public int buildOurs(NewBatches batches) {
        return batches.writers.buildOurs().sizeInBytes();
    }

    @Benchmark
    public int buildKafka(NewBatches batches) {
        return batches.writers.buildKafka().sizeInBytes();
    }
}
