package dev.wirecord.jmh;

import dev.wirecord.jmh.EventsByName.Baseline;
import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.SmallerCopy;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures a consumer that declares 5 of an event's 60 fields. By position, it has to read all of them. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(jvmArgsPrepend = TopicValues.FORY_JVM_OPTION)
@Warmup(iterations = 60)
public class SmallerCopies {

    @Param
    public SmallerCopy copy;

    @Param
    public Baseline baseline;

    /** How often the library serializes and deserializes every shape of {@link TopicValues} first. */
    @Param("2000")
    public int profile;

    private Format<?> format;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        boolean isOurs = params.getBenchmark().endsWith("Ours");
        (isOurs ? Baseline.POSITION : baseline).warmUp(profile);
        format = isOurs
                ? copy.serde()
                : switch (baseline) {
                    case POSITION -> EventShape.SPARSE.serde();
                    case PROTOBUF -> copy.protobuf();
                    case FORY -> copy.fory();
                    case JACKSON -> copy.jackson();
                };
    }

    @Benchmark
    public Object deserializeOurs() {
        return format.deserializeFetched();
    }

    @Benchmark
    public Object deserializeBaseline() {
        return format.deserializeFetched();
    }
}
