package dev.wirecord.jmh;

import dev.wirecord.entity.Entity;
import java.nio.ByteBuffer;
import java.util.List;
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

/** Compares {@code BrokerAddresses} and {@code Entities} with the typed codecs, on whole frames. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class FieldPlans {

    /** The frames that a benchmark works on. */
    @State(Scope.Thread)
    public abstract static class Workload {

        /** How often all messages are processed first. */
        @Param("2000")
        public int profile;

        @SuppressWarnings("NullAway.Init") // JMH calls setUp
        GatewayFrame frames;

        abstract String message();

        @Setup(Level.Trial)
        public void setUp() {
            frames = GatewayFrame.of(message(), profile);
        }
    }

    /** Responses that could have addresses in their last tag section, but have none. */
    public static class WithoutAddresses extends Workload {

        @Param({"PRODUCE_RESPONSE", "FETCH_V17"})
        public String response = "";

        @Override
        String message() {
            return response;
        }
    }

    /** A Metadata response of 10 brokers and 1,000 partitions. */
    public static class WithAddresses extends Workload {

        @Override
        String message() {
            return "METADATA";
        }
    }

    /** Requests and responses with topic names. */
    public static class WithNames extends Workload {

        @Param({"PRODUCE", "FETCH", "METADATA", "OFFSET_COMMIT"})
        public String message = "";

        @Override
        String message() {
            return message;
        }
    }

    @Benchmark
    public ByteBuffer noAddressesOurs(WithoutAddresses workload) {
        return workload.frames.replaceAddresses();
    }

    @Benchmark
    public Object noAddressesTyped(WithoutAddresses workload) {
        return workload.frames.decode();
    }

    @Benchmark
    public ByteBuffer addressesOurs(WithAddresses workload) {
        return workload.frames.replaceAddresses();
    }

    @Benchmark
    public ByteBuffer[] addressesTyped(WithAddresses workload) {
        return workload.frames.decodeAndEncode();
    }

    @Benchmark
    public List<Entity> listOurs(WithNames workload) {
        return workload.frames.list();
    }

    @Benchmark
    public Object listTyped(WithNames workload) {
        return workload.frames.decode();
    }

    @Benchmark
    public ByteBuffer[] renameOurs(WithNames workload) {
        return workload.frames.rename();
    }

    @Benchmark
    public ByteBuffer[] renameTyped(WithNames workload) {
        return workload.frames.decodeAndEncode();
    }
}
