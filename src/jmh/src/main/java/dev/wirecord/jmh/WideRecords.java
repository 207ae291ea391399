package dev.wirecord.jmh;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.WirecordFormats;
import dev.wirecord.jmh.wide.Wide150;
import dev.wirecord.jmh.wide.Wide150Codec;
import dev.wirecord.jmh.wide.Wide50;
import dev.wirecord.jmh.wide.Wide50Codec;
import dev.wirecord.jmh.wide.Wide70;
import dev.wirecord.jmh.wide.Wide70Codec;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Encodes and decodes records with 70 and 150 tagged components, with one of 50 as the baseline. Times and allocated bytes
 * are per component. {@code src/main/generator/WideRecordSources.java} generates the records.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class WideRecords {

    private static final int SLOTS = 16;

    /** How often the values of {@link TopicValues} are serialized and deserialized first. */
    @Param("2000")
    public int profile;

    private final Inputs<Wide50> wide50 = new Inputs<>(Wide50Codec.INSTANCE, Wide50::random);
    private final Inputs<Wide70> wide70 = new Inputs<>(Wide70Codec.INSTANCE, Wide70::random);
    private final Inputs<Wide150> wide150 = new Inputs<>(Wide150Codec.INSTANCE, Wide150::random);

    /** Builds the profile. */
    @Setup(Level.Trial)
    public void setUp() {
        Format.warmUp(WirecordFormats.SERDE::of, profile);
    }

    @Benchmark
    @OperationsPerInvocation(70)
    public Object decode70Ours() {
        return wide70.decode();
    }

    @Benchmark
    @OperationsPerInvocation(50)
    public Object decode70Baseline() {
        return wide50.decode();
    }

    @Benchmark
    @OperationsPerInvocation(150)
    public Object decode150Ours() {
        return wide150.decode();
    }

    @Benchmark
    @OperationsPerInvocation(50)
    public Object decode150Baseline() {
        return wide50.decode();
    }

    @Benchmark
    @OperationsPerInvocation(70)
    public byte[] encode70Ours() {
        return wide70.encode();
    }

    @Benchmark
    @OperationsPerInvocation(50)
    public byte[] encode70Baseline() {
        return wide50.encode();
    }

    @Benchmark
    @OperationsPerInvocation(150)
    public byte[] encode150Ours() {
        return wide150.encode();
    }

    @Benchmark
    @OperationsPerInvocation(50)
    public byte[] encode150Baseline() {
        return wide50.encode();
    }

    /** Random records of one width and their bytes, with verified round trips. */
    private static final class Inputs<T> {

        private final MessageCodec<T> codec;
        private final List<T> records;
        private final byte[][] encoded = new byte[SLOTS][];
        private int slot;

        Inputs(MessageCodec<T> codec, Function<Draw, T> random) {
            this.codec = codec;
            this.records = Draw.list(SLOTS, i -> random.apply(Draw.ascii(i)));
            for (int i = 0; i < SLOTS; i++) {
                encoded[i] = codec.encodeWithVersion(records.get(i), 0);
                if (!records.get(i).equals(codec.decodeWithVersion(encoded[i]))) {
                    throw new IllegalStateException("round trip of " + records.get(i) + " failed");
                }
            }
        }

        byte[] encode() {
            return codec.encodeWithVersion(records.get(slot++ & (SLOTS - 1)), 0);
        }

        T decode() {
            return codec.decodeWithVersion(encoded[slot++ & (SLOTS - 1)]);
        }
    }
}
