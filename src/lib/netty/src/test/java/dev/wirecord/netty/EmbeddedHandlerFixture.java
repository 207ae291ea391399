package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.consume;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Lets a test play the client at the head of a pipeline, and the relay at its tail. */
@ExtendWith(LeakCheck.class)
abstract class EmbeddedHandlerFixture {

    final List<RequestMetrics> metrics = new ArrayList<>();
    final CompletableFuture<Void> gate = new CompletableFuture<>();
    final EmbeddedChannel channel = new EmbeddedChannel();

    final Filter delaysRequests = (request, context, next) -> gate.thenCompose(open -> next.send(request));
    final Filter delaysResponses =
            (request, context, next) -> next.send(request).thenCombine(gate, (response, open) -> response);

    KafkaFilterHandler.Builder handler(Filter... filters) {
        return KafkaFilterHandler.builder(FilterChain.of(filters)).metrics(metrics::add);
    }

    void install(KafkaFilterHandler.Builder handler) {
        channel.pipeline().addLast(new KafkaFrameDecoder(), handler.build());
    }

    void assertForwarded(byte[]... frames) {
        for (byte[] frame : frames) {
            assertArrayEquals(frame, consume(channel.readInbound()));
        }
        assertNull(channel.readInbound());
        channel.runPendingTasks();
    }

    void assertClientGot(byte[]... frames) {
        for (byte[] frame : frames) {
            assertArrayEquals(frame, consume(channel.readOutbound()));
        }
        assertNull(channel.readOutbound());
    }

    /** Ignores the order, because a call with a response ends only when that is flushed. */
    void assertOutcomes(Outcome... outcomes) {
        assertEquals(
                Stream.of(outcomes).sorted().toList(),
                metrics.stream().map(RequestMetrics::outcome).sorted().toList());
    }

    @AfterEach
    void close() {
        gate.complete(null);
        // Releases them, or a failed assertion would also be reported as a leak.
        assertFalse(channel.finishAndReleaseAll(), "frames that the test did not expect");
    }
}
