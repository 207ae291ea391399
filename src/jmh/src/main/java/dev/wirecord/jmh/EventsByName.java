package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.Format;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures events by name beside other formats of the same values, and deserializes them from a consumer's buffer. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class EventsByName {

    /** The formats that are compared with. */
    public enum Baseline {
        POSITION,
        PROTOBUF,
        JACKSON
    }

    @Param
    public EventShape shape;

    @Param
    public Baseline baseline;

    /** How often Wirecord or Protobuf serializes and deserializes every shape of {@link TopicValues} first. */
    @Param("2000")
    public int profile;

    private Format<?> format;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        boolean isOurs = params.getBenchmark().endsWith("Ours");
        Format.warmUp(TopicValues.library(!isOurs && baseline == Baseline.PROTOBUF ? "Protobuf" : "Ours"), profile);
        format = isOurs
                ? shape.byName()
                : switch (baseline) {
                    case POSITION -> shape.serde();
                    case PROTOBUF -> shape.protobuf();
                    case JACKSON -> shape.jackson();
                };
    }

    @Benchmark
    public byte[] serializeOurs() {
        return format.serialize();
    }

    @Benchmark
    public byte[] serializeBaseline() {
        return format.serialize();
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
