package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventFormats;
import dev.wirecord.jmh.value.Events;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.wide.Sealed5;
import dev.wirecord.jmh.wide.Sealed50;
import dev.wirecord.jmh.wide.Sealed50Codec;
import dev.wirecord.jmh.wide.Sealed5Codec;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures a sealed event of 50 cases against one of 5. All cases have the same components, and occur in random order. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class SealedEvents {

    private Format<?> format;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        Events events = new Events();
        format = params.getBenchmark().endsWith("Baseline")
                ? EventFormats.serde(() -> Sealed5.random(events), Sealed5Codec.INSTANCE)
                : EventFormats.serde(() -> Sealed50.random(events), Sealed50Codec.INSTANCE);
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
