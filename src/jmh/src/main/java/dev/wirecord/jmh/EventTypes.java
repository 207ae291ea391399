package dev.wirecord.jmh;

import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.jmh.types.PlainShipment;
import dev.wirecord.jmh.types.PlainShipmentCodec;
import dev.wirecord.jmh.types.Shipment;
import dev.wirecord.jmh.types.ShipmentCodec;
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

/** Like {@link JavaTypes}, for boxed numbers, date-times, long text, enums by name, arrays and sets of records. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class EventTypes {

    private static final int SLOTS = 64;

    /** The number of elements in the array and the set. */
    @Param({"0", "3", "20"})
    public int size;

    /** How often other messages are encoded and decoded first. */
    @Param("2000")
    public int profile;

    private final VersionedCodec<Shipment> typed = ShipmentCodec.INSTANCE.at(0);
    private final VersionedCodec<PlainShipment> plain = PlainShipmentCodec.INSTANCE.at(0);
    private final Shipment[] shipments = new Shipment[SLOTS];
    private final byte[][] bytes = new byte[SLOTS][];
    private final ByteWriter out = new ByteWriter();
    private int slot;

    /** Creates the shipments, and checks that both sides agree on their bytes. */
    @Setup(Level.Trial)
    public void setUp() {
        Profile.make(profile);
        Random random = new Random(1);
        for (int i = 0; i < SLOTS; i++) {
            shipments[i] = Shipment.random(random, size);
            bytes[i] = typed.encode(shipments[i]);
            if (!Arrays.equals(bytes[i], plain.encode(PlainShipment.of(shipments[i])))
                    || !Arrays.equals(
                            bytes[i], typed.encode(plain.decode(bytes[i]).toShipment()))) {
                throw new IllegalStateException("the two sides differ for " + shipments[i]);
            }
        }
    }

    private int next() {
        return slot++ & (SLOTS - 1);
    }

    @Benchmark
    public int encodeOurs() {
        out.clear();
        typed.write(out, shipments[next()]);
        return out.position();
    }

    @Benchmark
    public int encodeLimit() {
        out.clear();
        plain.write(out, PlainShipment.of(shipments[next()]));
        return out.position();
    }

    @Benchmark
    public Shipment decodeOurs() {
        return typed.decode(bytes[next()]);
    }

    @Benchmark
    public Shipment decodeLimit() {
        return plain.decode(bytes[next()]).toShipment();
    }
}
