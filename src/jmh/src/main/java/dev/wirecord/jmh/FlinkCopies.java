package dev.wirecord.jmh;

import dev.wirecord.flink.WirecordTypeInfo;
import dev.wirecord.jmh.value.Shape;
import dev.wirecord.jmh.value.Values;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.typeutils.TypeExtractor;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Copies values as Flink does between chained operators. The baseline is Flink's own serializer for the record. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class FlinkCopies {

    private static final int SLOTS = 256;

    @Param({"CLICK", "ASCII", "CYRILLIC", "ORDER"})
    public Shape shape;

    private final Object[] values = new Object[SLOTS];
    private TypeSerializer<Object> serializer;
    private int slot;

    @Setup(Level.Trial)
    @SuppressWarnings("unchecked") // All values of a shape have the same class.
    public void setUp(BenchmarkParams params) {
        Values source = new Values(shape);
        Arrays.setAll(values, i -> source.next());
        Class<Object> type = (Class<Object>) values[0].getClass();
        TypeInformation<Object> info =
                params.getBenchmark().endsWith("Ours") ? WirecordTypeInfo.of(type) : TypeExtractor.getForClass(type);
        serializer = info.createSerializer(new SerializerConfigImpl());
        if (!serializer.copy(values[0]).equals(values[0])) {
            throw new IllegalStateException("the copy of " + values[0] + " differs");
        }
    }

    @Benchmark
    public Object copyOurs() {
        return serializer.copy(values[slot++ & (SLOTS - 1)]);
    }

    @Benchmark
    public Object copyBaseline() {
        return serializer.copy(values[slot++ & (SLOTS - 1)]);
    }
}
