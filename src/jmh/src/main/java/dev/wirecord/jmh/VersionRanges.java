package dev.wirecord.jmh;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.jmh.types.GrownOrder;
import dev.wirecord.jmh.types.GrownOrderCodec;
import dev.wirecord.schema.Versions;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Compares encoding with a version range to encoding the same bytes with each value's version known in advance. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class VersionRanges {

    private static final int SLOTS = 64;

    /** The number of lines in an order. */
    @Param({"0", "3", "20"})
    public int size;

    /** How often other messages are encoded and decoded first. */
    @Param("2000")
    public int profile;

    private final MessageCodec<GrownOrder> codec = GrownOrderCodec.INSTANCE;
    private final ToIntFunction<GrownOrder> choice = codec.lowestVersionIn(Versions.ALL);
    private final GrownOrder[] orders = new GrownOrder[SLOTS];
    private final int[] versions = new int[SLOTS];
    private int slot;

    /** Creates a random mix of orders of all three versions, and checks that the range chooses those versions. */
    @Setup(Level.Trial)
    public void setUp() {
        Profile.make(profile);
        Random random = new Random(1);
        for (int i = 0; i < SLOTS; i++) {
            versions[i] = random.nextInt(3);
            orders[i] = GrownOrder.random(random, size, versions[i]);
            if (choice.applyAsInt(orders[i]) != versions[i]) {
                throw new IllegalStateException("expected version " + versions[i] + " for " + orders[i]);
            }
        }
    }

    private int next() {
        return slot++ & (SLOTS - 1);
    }

    @Benchmark
    public byte[] encodeOurs() {
        GrownOrder order = orders[next()];
        return codec.encodeWithVersion(order, choice.applyAsInt(order));
    }

    @Benchmark
    public byte[] encodeLimit() {
        int index = next();
        return codec.encodeWithVersion(orders[index], versions[index]);
    }
}
