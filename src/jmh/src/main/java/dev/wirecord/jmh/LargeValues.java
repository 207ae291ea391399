package dev.wirecord.jmh;

import dev.wirecord.jmh.value.Format;
import dev.wirecord.jmh.value.Order;
import dev.wirecord.jmh.value.OrderCodec;
import dev.wirecord.jmh.value.Shape;
import dev.wirecord.jmh.value.Values;
import dev.wirecord.jmh.value.WirecordFormats;
import dev.wirecord.serde.WirecordSerializer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serializer;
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

/** Serializes orders of 280 KiB, with orders of 60 KiB as the baseline. Times and allocated bytes are per KiB. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LargeValues {

    private static final int BASELINE_KIB = 60;
    private static final int LARGE_KIB = 280;
    private static final double MEAN_LINE_BYTES = 23.89;
    private static final String TOPIC = "orders";

    // Only two, so that the large orders fit into the CPU caches as the baseline's do.
    private static final int SLOTS = 2;

    /** How often the values of {@link TopicValues} are serialized and deserialized first. */
    @Param("2000")
    public int profile;

    private final Serializer<Order> serializer = WirecordSerializer.of(OrderCodec.INSTANCE, 0);
    private final Order[] baseline = new Order[SLOTS];
    private final Order[] large = new Order[SLOTS];
    private int slot;

    /** Builds the profile and the orders, and verifies their sizes and round trips. */
    @Setup(Level.Trial)
    public void setUp() {
        Format.warmUp(WirecordFormats.SERDE::of, profile);
        Values values = new Values(Shape.ORDER);
        Arrays.setAll(baseline, i -> order(values, BASELINE_KIB));
        Arrays.setAll(large, i -> order(values, LARGE_KIB));
    }

    private Order order(Values values, int kib) {
        int size = kib * 1024;
        Order order = values.order((int) (size / MEAN_LINE_BYTES));
        byte[] bytes = serializer.serialize(TOPIC, order);
        if (Math.abs(bytes.length - size) > size / 100) {
            throw new IllegalStateException("expected about " + size + " bytes, but got " + bytes.length);
        }
        if (!order.equals(OrderCodec.INSTANCE.decodeWithVersion(bytes))) {
            throw new IllegalStateException("round trip of an order of " + kib + " KiB failed");
        }
        return order;
    }

    @Benchmark
    @OperationsPerInvocation(LARGE_KIB)
    public byte[] serializeOurs() {
        return serializer.serialize(TOPIC, large[slot++ & (SLOTS - 1)]);
    }

    @Benchmark
    @OperationsPerInvocation(BASELINE_KIB)
    public byte[] serializeBaseline() {
        return serializer.serialize(TOPIC, baseline[slot++ & (SLOTS - 1)]);
    }
}
