package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.jmh.message.CommonApi;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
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

/** Decodes the whole frame of a Heartbeat response, which is so small that the fixed cost of a frame dominates. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 150)
public class HeartbeatFrames {

    private static final int SLOTS = 64;

    /** What both libraries encode and decode before the measurement. */
    public enum Traffic {
        MIXED,
        HEARTBEAT_ONLY
    }

    @Param
    public Traffic traffic;

    /** How often other messages are encoded and decoded first, for mixed traffic. */
    @Param("2000")
    public int profile;

    private final Frames frames = new Frames(CodecRegistry.of(new KafkaCodecs()));
    private final ByteBuffer[] responses = new ByteBuffer[SLOTS];
    private final RequestHeader[] requests = new RequestHeader[SLOTS];
    private short apiKey;
    private short version;
    private int slot;

    @Setup(Level.Trial)
    public void setUp() {
        if (traffic == Traffic.MIXED) {
            FrameProfile.make(frames, profile);
        }
        Draw draw = Draw.ascii(1);
        for (int i = 0; i < SLOTS; i++) {
            Exchange exchange = Exchange.of(frames, CommonApi.HEARTBEAT, CommonApi.HEARTBEAT.request(draw), draw);
            responses[i] = ByteBuffer.wrap(exchange.encodeResponse(frames));
            exchange.verifyDecoding(frames, ByteBuffer.wrap(exchange.encodeRequest(frames)), responses[i]);
            apiKey = exchange.apiKey();
            version = exchange.version();
            requests[i] = RequestHeader.parse(
                    ByteBuffer.wrap(exchange.encodeRequest(frames)).position(Integer.BYTES));
        }
    }

    private ByteBuffer next() {
        return responses[slot++ & (SLOTS - 1)].rewind();
    }

    @Benchmark
    public Object decodeResponseOurs() {
        return frames.decodeResponse(next(), apiKey, version);
    }

    @Benchmark
    public Object decodeResponseKafka() {
        return KafkaFrames.decodeResponse(next(), apiKey, version);
    }

    /** Decodes, and checks the correlation id, as {@code parseResponse} does. */
    @Benchmark
    public Object parseResponseOurs() {
        RequestHeader request = requests[slot & (SLOTS - 1)];
        ResponseFrame<?> frame = frames.decodeResponse(next(), apiKey, version);
        if (frame.header().correlationId() != request.correlationId()) {
            throw new IllegalStateException("unexpected correlation id in " + frame);
        }
        return frame;
    }

    /** Runs what {@code NetworkClient} runs for a response. */
    @Benchmark
    public Object parseResponseKafka() {
        RequestHeader request = requests[slot & (SLOTS - 1)];
        return AbstractResponse.parseResponse(next().position(Integer.BYTES), request);
    }
}
