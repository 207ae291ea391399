package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventFormats;
import dev.wirecord.jmh.value.Format;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures four classes of events in random order, beside Fory's compatible mode. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(jvmArgsPrepend = TopicValues.FORY_JVM_OPTION)
@Warmup(iterations = 60)
public class MixedEvents {

    // Too many for the branch predictor to learn.
    private static final int SLOTS = 4096;

    private final Format<?>[] sequence = new Format<?>[SLOTS];
    private int slot;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        List<Format<?>> formats =
                TopicValues.side(params).equals("Fory") ? EventFormats.mixedFory() : EventFormats.mixedSerde();
        Random random = new Random(1);
        Arrays.setAll(sequence, i -> formats.get(random.nextInt(formats.size())));
    }

    private Format<?> next() {
        return sequence[slot++ & (SLOTS - 1)];
    }

    @Benchmark
    public byte[] serializeOurs() {
        return next().serialize();
    }

    @Benchmark
    public byte[] serializeFory() {
        return next().serialize();
    }

    @Benchmark
    public Object deserializeOurs() {
        return next().deserializeFetched();
    }

    @Benchmark
    public Object deserializeFory() {
        return next().deserializeFetched();
    }
}
