package dev.wirecord.jmh;

import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.jmh.types.Order;
import dev.wirecord.jmh.types.OrderCodec;
import dev.wirecord.jmh.types.PlainOrder;
import dev.wirecord.jmh.types.PlainOrderCodec;
import java.util.Arrays;
import java.util.Random;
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

/** A message with Java types, beside the same message with plain types and a conversion written by hand (the limit). */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class JavaTypes {

    private static final int SLOTS = 64;

    /** The number of elements in the list, the set and the map. */
    @Param({"0", "3", "20"})
    public int size;

    /** How often other messages are encoded and decoded first. */
    @Param("2000")
    public int profile;

    private final VersionedCodec<Order> typed = OrderCodec.INSTANCE.at(0);
    private final VersionedCodec<PlainOrder> plain = PlainOrderCodec.INSTANCE.at(0);
    private final Order[] orders = new Order[SLOTS];
    private final byte[][] bytes = new byte[SLOTS][];
    private final ByteWriter out = new ByteWriter();
    private int slot;

    /** Creates the orders, and checks that both sides agree on their bytes and values. */
    @Setup(Level.Trial)
    public void setUp() {
        Profile.make(profile);
        Random random = new Random(1);
        for (int i = 0; i < SLOTS; i++) {
            orders[i] = Order.random(random, size);
            bytes[i] = typed.encode(orders[i]);
            if (!Arrays.equals(bytes[i], plain.encode(PlainOrder.of(orders[i])))
                    || !typed.decode(bytes[i]).equals(plain.decode(bytes[i]).toOrder())) {
                throw new IllegalStateException("the two sides differ for " + orders[i]);
            }
        }
    }

    private int next() {
        return slot++ & (SLOTS - 1);
    }

    @Benchmark
    public int encodeOurs() {
        out.clear();
        typed.write(out, orders[next()]);
        return out.position();
    }

    @Benchmark
    public int encodeLimit() {
        out.clear();
        plain.write(out, PlainOrder.of(orders[next()]));
        return out.position();
    }

    @Benchmark
    public Order decodeOurs() {
        return typed.decode(bytes[next()]);
    }

    @Benchmark
    public Order decodeLimit() {
        return plain.decode(bytes[next()]).toOrder();
    }
}
