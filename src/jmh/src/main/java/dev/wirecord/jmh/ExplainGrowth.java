package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.kafka.DeleteGroupsRequest;
import dev.wirecord.kafka.DeleteGroupsRequestBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslAuthenticateRequestBuilder;
import java.nio.ByteBuffer;
import java.util.Collections;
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

/** Explanations of messages that grow: the time for each element should stay the same. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ExplainGrowth {

    /** What there is much of. */
    public enum Much {
        /** Bytes of one field. */
        BYTES,
        /** Elements of an array. */
        STRINGS
    }

    @Param
    public Much much;

    /** How many there are. */
    @Param({"1000", "10000", "100000"})
    public int elements;

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final Explainer explainer = new Explainer(registry);
    private MessageCodec<?> codec;
    private byte[] body;

    /** Encodes the message. */
    @Setup(Level.Trial)
    @SuppressWarnings("NullAway.Init") // both branches initialize the fields in encode
    public void setUp() {
        if (much == Much.BYTES) {
            ByteBuffer bytes = ByteBuffer.allocate(elements);
            encode(
                    registry.codec(SaslAuthenticateRequest.class),
                    new SaslAuthenticateRequestBuilder().authBytes(bytes).build());
        } else {
            encode(
                    registry.codec(DeleteGroupsRequest.class),
                    new DeleteGroupsRequestBuilder()
                            .groupsNames(Collections.nCopies(elements, "group"))
                            .build());
        }
    }

    private <T> void encode(MessageCodec<T> messageCodec, T message) {
        codec = messageCodec;
        body = messageCodec.at(2).encode(message);
    }

    /** The bytes and the tree as text. */
    @Benchmark
    public int explainOurs() {
        MessageTree tree = explainer.body(codec.schema(), 2, body);
        return ByteGrid.of(tree).toText().length() + TextRenderer.render(tree).length();
    }
}
