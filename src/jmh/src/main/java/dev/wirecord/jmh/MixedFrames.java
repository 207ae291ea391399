package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.jmh.message.CommonApi;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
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
import org.openjdk.jmh.annotations.Warmup;

/**
 * Encodes and decodes small frames of eight APIs in random order, including the header and the codec lookup. Both sides
 * encode to a new {@code byte[]}.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 80)
public class MixedFrames {

    // Too many for the branch predictor to learn the order, and few enough to stay in the CPU caches.
    private static final int SLOTS = 512;

    /** Where the frames to decode are. */
    public enum Memory {
        HEAP,
        DIRECT
    }

    /** The encoded frames. A separate state, so that the encode benchmarks do not run once for each kind of memory. */
    @State(Scope.Thread)
    public static class Input {

        @Param
        public Memory memory;

        private final ByteBuffer[] requests = new ByteBuffer[SLOTS];
        private final ByteBuffer[] responses = new ByteBuffer[SLOTS];
        private Frames frames;

        /** Fills the buffers, and verifies that both sides decode the messages that were encoded. */
        @Setup(Level.Trial)
        public void setUp() {
            // kafka-clients does not copy records either.
            frames = newFrames().withViews();
            Exchange[] exchanges = exchanges(frames);
            for (int i = 0; i < SLOTS; i++) {
                Exchange exchange = exchanges[i];
                requests[i] = buffer(exchange.encodeRequest(frames));
                responses[i] = buffer(exchange.encodeResponse(frames));
                exchange.verifyDecoding(frames, requests[i], responses[i]);
            }
        }

        private ByteBuffer buffer(byte[] frame) {
            return memory == Memory.DIRECT
                    ? ByteBuffer.allocateDirect(frame.length).put(frame)
                    : ByteBuffer.wrap(frame);
        }
    }

    /** How often other messages are encoded and decoded first. */
    @Param("2000")
    public int profile;

    private final Frames frames = newFrames();
    private Exchange[] exchanges;
    private int slot;

    /** Builds the profile and the messages. */
    @Setup(Level.Trial)
    public void setUp() {
        Profile.make(profile);
        exchanges = exchanges(frames);
    }

    private static Frames newFrames() {
        return new Frames(CodecRegistry.of(new KafkaCodecs()));
    }

    /** Returns the same random sequence on every call. */
    private static Exchange[] exchanges(Frames frames) {
        Exchange[] exchanges = new Exchange[SLOTS];
        Draw draw = Draw.ascii(1);
        CommonApi[] apis = CommonApi.values();
        for (int i = 0; i < SLOTS; i++) {
            CommonApi api = apis[draw.below(apis.length)];
            exchanges[i] = Exchange.of(frames, api, api.request(draw), draw);
        }
        return exchanges;
    }

    private int next() {
        return slot++ & (SLOTS - 1);
    }

    @Benchmark
    public Object decodeRequestOurs(Input input) {
        return input.frames.decodeRequest(input.requests[next()].rewind());
    }

    @Benchmark
    public Object decodeRequestKafka(Input input) {
        return KafkaFrames.decodeRequest(input.requests[next()].rewind());
    }

    @Benchmark
    public Object decodeResponseOurs(Input input) {
        int i = next();
        return input.frames.decodeResponse(input.responses[i].rewind(), exchanges[i].apiKey(), exchanges[i].version());
    }

    @Benchmark
    public Object decodeResponseKafka(Input input) {
        int i = next();
        return KafkaFrames.decodeResponse(input.responses[i].rewind(), exchanges[i].apiKey(), exchanges[i].version());
    }

    @Benchmark
    public byte[] encodeRequestOurs() {
        return exchanges[next()].encodeRequest(frames);
    }

    @Benchmark
    public byte[] encodeRequestKafka() {
        return exchanges[next()].encodeRequestWithKafka();
    }

    @Benchmark
    public byte[] encodeResponseOurs() {
        return exchanges[next()].encodeResponse(frames);
    }

    @Benchmark
    public byte[] encodeResponseKafka() {
        return exchanges[next()].encodeResponseWithKafka();
    }
}
