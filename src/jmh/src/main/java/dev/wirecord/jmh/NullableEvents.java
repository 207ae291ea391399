package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.ForyFormats;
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

/** Measures events with many nullable values beside Fory's compatible mode, and deserializes them from a consumer's buffer. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(jvmArgsPrepend = TopicValues.FORY_JVM_OPTION)
@Warmup(iterations = 60)
public class NullableEvents {

    @Param
    public EventShape shape;

    /** How often the library serializes and deserializes every shape of {@link TopicValues} first. */
    @Param("2000")
    public int profile;

    private Format<?> format;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        String side = TopicValues.side(params);
        boolean isFory = side.equals("Fory");
        Format.warmUp(isFory ? ForyFormats.COMPATIBLE::of : TopicValues.library(side), profile);
        format = isFory ? shape.fory(EventShape.Declaration.RECORD) : shape.serde();
    }

    @Benchmark
    public byte[] serializeOurs() {
        return format.serialize();
    }

    @Benchmark
    public byte[] serializeFory() {
        return format.serialize();
    }

    @Benchmark
    public Object deserializeOurs() {
        return format.deserializeFetched();
    }

    @Benchmark
    public Object deserializeFory() {
        return format.deserializeFetched();
    }
}
