package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.ForyFormats;
import dev.wirecord.jmh.value.ProtobufFormats;
import dev.wirecord.jmh.value.WirecordFormats;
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

/** Measures events by name beside other formats of the same values, and deserializes them from a consumer's buffer. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(jvmArgsPrepend = TopicValues.FORY_JVM_OPTION)
@Warmup(iterations = 60)
public class EventsByName {

    /** The formats that are compared with. */
    public enum Baseline {
        /** The record by position, for both declarations. */
        POSITION,
        PROTOBUF,
        FORY,
        JACKSON;

        /** Runs the library on every shape of {@link TopicValues}. Jackson has no format for those. */
        void warmUp(int rounds) {
            Format.warmUp(
                    switch (this) {
                        case PROTOBUF -> ProtobufFormats::of;
                        case FORY -> ForyFormats.COMPATIBLE::of;
                        case POSITION, JACKSON -> WirecordFormats.SERDE::of;
                    },
                    rounds);
        }
    }

    @Param
    public EventShape shape;

    @Param
    public EventShape.Declaration declaration;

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
                ? shape.byName(declaration)
                : switch (baseline) {
                    case POSITION -> shape.serde();
                    case PROTOBUF -> shape.protobuf();
                    case FORY -> shape.fory(declaration);
                    case JACKSON -> shape.jackson(declaration);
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
