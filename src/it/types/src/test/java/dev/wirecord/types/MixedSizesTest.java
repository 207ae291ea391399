package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ByteWriter;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What encoding allocates must depend on the message, and not on the messages before it. */
class MixedSizesTest {

    private static final int KEY = 20_490;

    @KafkaMessage(type = MessageType.REQUEST, apiKey = KEY, versions = "0", flexible = "none")
    record SamplesRequest(List<Long> samples) {}

    @KafkaMessage(type = MessageType.RESPONSE, apiKey = KEY, versions = "0", flexible = "none")
    record SamplesResponse(List<Long> samples) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Node(
            String name, @KafkaField(adapter = Nested.class) List<Node> children) {}

    static final class Nested {
        private static final AtomicInteger CALLS = new AtomicInteger();

        private Nested() {}

        static ByteBuffer toWire(Node child) {
            CALLS.incrementAndGet();
            ByteWriter out = ByteWriter.gathering();
            Codecs.codec(Node.class).write(out, child, 0);
            return out.toByteBuffer();
        }

        static Node fromWire(ByteBuffer bytes) {
            return Codecs.codec(Node.class).at(0).decode(bytes);
        }
    }

    private static final Frames FRAMES = new Frames(Codecs.REGISTRY);
    private static final RequestHeader HEADER = new RequestHeader(KEY, 0, 1, "client");
    private static final MessageCodec<SamplesRequest> CODEC = Codecs.codec(SamplesRequest.class);

    static Stream<Named<Consumer<List<Long>>>> pooledCalls() {
        return Stream.of(
                Named.of("encodeRequest", samples -> FRAMES.encodeRequest(HEADER, new SamplesRequest(samples))),
                Named.of(
                        "encodeResponse",
                        samples -> FRAMES.encodeResponse(KEY, 0, new ResponseHeader(1), new SamplesResponse(samples))),
                Named.of("encode", samples -> CODEC.at(0).encode(new SamplesRequest(samples))),
                Named.of("encodeWithVersion", samples -> CODEC.encodeWithVersion(new SamplesRequest(samples), 0)),
                Named.of("size", samples -> CODEC.size(new SamplesRequest(samples), 0)));
    }

    static Stream<Named<Consumer<List<Long>>>> allCalls() {
        return Stream.concat(
                pooledCalls(),
                Stream.of(
                        Named.of("gatherRequest", samples -> FRAMES.gatherRequest(HEADER, new SamplesRequest(samples))),
                        Named.of(
                                "write to a new writer",
                                samples -> CODEC.write(new ByteWriter(), new SamplesRequest(samples), 0))));
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void smallMessagesDoNotPayForALargeOne(Consumer<List<Long>> call) {
        List<Long> small = samples(40);
        call.accept(small);
        call.accept(samples(20_000));

        long perMessage = allocated(() -> Collections.nCopies(200, small).forEach(call)) / 200;

        assertTrue(perMessage < 1500, perMessage + " bytes were allocated for each");
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void restartsOfSmallMessagesDoNotBringBackTheLargeEstimate(Consumer<List<Long>> call) {
        List<List<Long>> varied = new Random(1)
                .ints(1000, 200, 1200)
                .mapToObj(MixedSizesTest::samples)
                .toList();
        call.accept(samples(20_000));

        long perMessage = allocated(() -> varied.forEach(call)) / varied.size();

        assertTrue(perMessage < 2500, perMessage + " bytes were allocated for each");
    }

    @ParameterizedTest
    @MethodSource("pooledCalls")
    void aLargeMessageAllocatesNoMoreThanItsResult(Consumer<List<Long>> call) {
        for (int bytes : new int[] {60 << 10, 280 << 10, 3 << 20}) {
            List<Long> large = samples(bytes);

            // A garbage collection may take the buffer between two calls.
            long least = LongStream.range(0, 5)
                    .map(run -> allocated(() -> call.accept(large)))
                    .min()
                    .orElseThrow();

            assertTrue(least < bytes + 2000, least + " bytes were allocated for " + bytes);
        }
    }

    @ParameterizedTest
    @MethodSource("allCalls")
    void aLargeMessageAmongSmallOnesAllocatesItsBufferOnce(Consumer<List<Long>> call) {
        int bytes = 3 << 20;
        List<Long> large = samples(bytes);
        call.accept(large);
        for (int round = 0; round < 3; round++) {
            // The pool releases a large buffer after 1000 small messages.
            Collections.nCopies(1500, samples(40)).forEach(call);
            long allocated = allocated(() -> call.accept(large));
            // Earlier tests may have left a large buffer in the pool, so the first call did not restart.
            assertTrue(round == 0 || allocated < 2.25 * bytes, allocated + " bytes were allocated for " + bytes);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 5000, 15_000})
    void newWritersStartWithTheRoomThatSimilarMessagesNeeded(int bytes) {
        SamplesRequest request = new SamplesRequest(samples(bytes));
        Runnable hundred =
                () -> Collections.nCopies(100, request).forEach(same -> CODEC.write(new ByteWriter(), same, 0));
        hundred.run();

        long perMessage = allocated(hundred) / 100;

        assertTrue(perMessage < 2 * bytes + 500, perMessage + " bytes were allocated for each");
    }

    @Test
    void smallSiblingsDoNotMakeNestedRestartsExponential() {
        int depth = 12;
        int leaves = 20;
        Node tree = new Node("", List.of());
        for (int level = 0; level < depth; level++) {
            List<Node> children = new ArrayList<>(Collections.nCopies(leaves, new Node("", List.of())));
            children.add(tree);
            tree = new Node("x".repeat(10_000), children);
        }
        MessageCodec<Node> codec = Codecs.codec(Node.class);

        for (int run = 0; run < 2; run++) {
            Nested.CALLS.set(0);
            byte[] bytes = codec.at(0).encode(tree);

            // A level restarts at most once, and the levels below it then do not.
            assertTrue(Nested.CALLS.get() <= depth * depth * (leaves + 1), Nested.CALLS + " nodes were encoded");
            assertEquals(tree, codec.at(0).decode(bytes));
        }
    }

    private static List<Long> samples(int bytes) {
        return Collections.nCopies(bytes / Long.BYTES, 7L);
    }

    private static long allocated(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
