package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.jmh.message.CommonApi;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.jmh.message.PayloadMessages;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.SendBuilder;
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
import org.openjdk.jmh.infra.Blackhole;

/** Encodes small Produce requests after a large one, whose size must not determine the buffers of later frames. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 80)
public class AfterLargeFrame {

    private static final int SLOTS = 64;

    /** How often other messages are encoded and decoded first. */
    @Param("2000")
    public int profile;

    private final Frames frames = new Frames(CodecRegistry.of(new KafkaCodecs()));
    private final Exchange[] small = new Exchange[SLOTS];
    private final RequestHeader[] kafkaHeaders = new RequestHeader[SLOTS];
    private Exchange large;
    private int slot;

    /** Builds the profile and the requests, and verifies that both sides gather the same bytes. */
    @Setup(Level.Trial)
    public void setUp() {
        FrameProfile.make(frames, profile);
        Draw draw = Draw.ascii(1);
        CommonApi api = CommonApi.PRODUCE;
        large = Exchange.of(frames, api, PayloadMessages.produceById(draw, 2), draw);
        for (int i = 0; i < SLOTS; i++) {
            small[i] = Exchange.of(frames, api, api.request(draw), draw);
            kafkaHeaders[i] = RequestHeader.parse(
                    ByteBuffer.wrap(small[i].encodeRequestWithKafka()).position(Integer.BYTES));
            if (!Arrays.equals(Channel.bytes(gatherWithKafka(i)), Channel.joined(gather(small[i])))) {
                throw new IllegalStateException("SendBuilder gathers different bytes");
            }
        }
    }

    /** Encodes one frame of 32 KiB before every iteration. */
    @Setup(Level.Iteration)
    public void encodeLargeFrame(Blackhole sink) {
        sink.consume(large.encodeRequest(frames));
        sink.consume(gather(large));
        sink.consume(large.encodeRequestWithKafka());
    }

    private ByteBuffer[] gather(Exchange exchange) {
        return frames.gatherRequest(exchange.requestHeader(), exchange.request());
    }

    private Send gatherWithKafka(int i) {
        return SendBuilder.buildRequestSend(
                kafkaHeaders[i], small[i].kafkaRequest().body());
    }

    private int next() {
        return slot++ & (SLOTS - 1);
    }

    @Benchmark
    public byte[] encodeOurs() {
        return small[next()].encodeRequest(frames);
    }

    @Benchmark
    public byte[] encodeKafka() {
        return small[next()].encodeRequestWithKafka();
    }

    @Benchmark
    public ByteBuffer[] gatherOurs() {
        return gather(small[next()]);
    }

    @Benchmark
    public Send gatherKafka() {
        return gatherWithKafka(next());
    }
}
