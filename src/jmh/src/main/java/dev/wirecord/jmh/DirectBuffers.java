package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.jmh.message.PayloadMessages;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Message;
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

/** Decodes Produce requests and Fetch responses, header included, from buffers. kafka-clients never copies records. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class DirectBuffers {

    private static final int SLOTS = 8;

    /** The messages of {@link Scenario}, and single topics with 100 partitions or one in the latest versions. */
    public enum Shape {
        PRODUCE(ApiKeys.PRODUCE, 9),
        FETCH(ApiKeys.FETCH, 12),
        PRODUCE_100_PARTITIONS(ApiKeys.PRODUCE, 13),
        FETCH_100_PARTITIONS(ApiKeys.FETCH, 18),
        PRODUCE_1_PARTITION(ApiKeys.PRODUCE, 13),
        FETCH_1_PARTITION(ApiKeys.FETCH, 18);

        private final ApiKeys api;
        private final short version;

        Shape(ApiKeys api, int version) {
            this.api = api;
            this.version = (short) version;
        }

        private Object message(Draw draw) {
            return switch (this) {
                case PRODUCE -> PayloadMessages.produce(draw);
                case FETCH -> PayloadMessages.fetch(draw);
                case PRODUCE_100_PARTITIONS -> PayloadMessages.produceById(draw, 100);
                case FETCH_100_PARTITIONS -> PayloadMessages.fetchById(draw, 100);
                case PRODUCE_1_PARTITION -> PayloadMessages.produceById(draw, 1);
                case FETCH_1_PARTITION -> PayloadMessages.fetchById(draw, 1);
            };
        }
    }

    /** The message. */
    @Param
    public Shape shape;

    /** Whether the buffers are direct. */
    @Param({"true", "false"})
    public boolean direct;

    /** Whether our side returns the records as views instead of copies. */
    @Param({"true", "false"})
    public boolean views;

    /** How often other messages are encoded and decoded first, on the heap. */
    @Param("2000")
    public int profile;

    private Frames frames = new Frames(CodecRegistry.of(new KafkaCodecs()));
    private final ByteBuffer[] buffers = new ByteBuffer[SLOTS];
    private int at;

    // A field, so that the JIT cannot drop the decoding of the header.
    private Object header = new RequestHeaderData();

    /** Builds the profile and the frames, and verifies that both sides decode the message that was encoded. */
    @Setup(Level.Trial)
    public void setUp() {
        frames = views ? frames.withViews() : frames;
        FrameProfile.make(frames, profile);
        for (int i = 0; i < SLOTS; i++) {
            Object message = shape.message(Draw.ascii(i));
            byte[] frame = shape.api == ApiKeys.PRODUCE
                    ? frames.encodeRequest(new RequestHeader(shape.api.id, shape.version, i, "producer-1"), message)
                    : frames.encodeResponse(shape.api.id, shape.version, new ResponseHeader(i), message);
            buffers[i] = direct ? ByteBuffer.allocateDirect(frame.length).put(frame) : ByteBuffer.wrap(frame);
            Object ours = readOurs(buffers[i].rewind());
            KafkaOutput kafka = new KafkaOutput(frame.length);
            Message theirs = readKafka(buffers[i].rewind());
            kafka.write((Message) header, headerVersion());
            int bodyStart = Integer.BYTES + kafka.bytes().length;
            kafka.write(theirs, shape.version);
            if (!message.equals(ours)
                    || !Arrays.equals(Arrays.copyOfRange(frame, bodyStart, frame.length), kafka.bytes())) {
                throw new IllegalStateException(shape + ": the decoded message differs from the encoded one");
            }
        }
    }

    /** All shapes use flexible versions. */
    private short headerVersion() {
        return (short) (shape.api == ApiKeys.PRODUCE ? 2 : 1);
    }

    private ByteBuffer next() {
        at = (at + 1) % SLOTS;
        return buffers[at].rewind();
    }

    @Benchmark
    public Object decodeOurs() {
        return readOurs(next());
    }

    @Benchmark
    public Message decodeKafka() {
        return readKafka(next());
    }

    private Object readOurs(ByteBuffer frame) {
        if (shape.api == ApiKeys.PRODUCE) {
            var request = frames.decodeRequest(frame);
            header = request.header();
            return request.body();
        }
        var response = frames.decodeResponse(frame, shape.api.id, shape.version);
        header = response.header();
        return response.body();
    }

    private Message readKafka(ByteBuffer frame) {
        KafkaFrames.Frame<?> decoded = shape.api == ApiKeys.PRODUCE
                ? KafkaFrames.decodeRequest(frame)
                : KafkaFrames.decodeResponse(frame, shape.api.id, shape.version);
        header = decoded.header();
        return decoded.body();
    }
}
