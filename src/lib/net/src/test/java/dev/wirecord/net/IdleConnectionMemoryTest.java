package dev.wirecord.net;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.SyncGroupRequest;
import dev.wirecord.kafka.SyncGroupRequest.SyncGroupRequestAssignment;
import dev.wirecord.kafka.SyncGroupResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither end of an open connection keeps a frame of a finished call, and nor does a proxy between them. */
class IdleConnectionMemoryTest {

    private static final int CALLS = 20;

    /** Above the sizes up to which the client writes on the caller's thread, and the proxy buffers a response. */
    private static final int LARGE = 100_000;

    private final List<WeakReference<Object>> tracked = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {10, LARGE})
    void theClientAndTheServerKeepNoFrame(int bytes) throws Exception {
        try (KafkaServer server = serverWithResponsesOf(bytes).start();
                KafkaConnection connection =
                        KafkaConnection.to(server.address()).open()) {
            trackFrames(server);

            call(connection, bytes);

            awaitCollected(3 * CALLS);
            assertTrue(connection.isOpen());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theProxyKeepsNoFrame(boolean hasFilter) throws Exception {
        try (KafkaServer server = serverWithResponsesOf(LARGE).start()) {
            KafkaProxyBuilder builder = KafkaProxy.builder(server.address()).history(false);
            if (hasFilter) {
                builder.filter((request, context, next) -> next.send(request));
            }
            try (KafkaProxy proxy = builder.start();
                    KafkaConnection connection =
                            KafkaConnection.to(proxy.address()).open()) {
                trackFrames(proxy);

                call(connection, LARGE);

                awaitCollected(3 * CALLS);
                assertTrue(connection.isOpen());
            }
        }
    }

    private static KafkaServerBuilder serverWithResponsesOf(int bytes) {
        return KafkaServer.service()
                .filter(Filter.serve(
                        SyncGroupRequest.class,
                        (request, context) -> completedFuture(SyncGroupResponse.builder()
                                .assignment(ByteBuffer.allocate(bytes))
                                .build())));
    }

    private void trackFrames(ScriptedBroker broker) {
        broker.exchanges().listen(exchange -> {
            if (exchange.id().apiKey() == ApiKeys.SYNC_GROUP) {
                track(exchange.frame());
                track(exchange.answer().orElseThrow());
            }
        });
    }

    @SuppressWarnings("ByteBufferBackingArray") // every view of a frame shares the array
    private void track(ByteBuffer view) {
        tracked.add(new WeakReference<>(view.array()));
    }

    /** Pipelines calls, and tracks the frame of each response. */
    private void call(KafkaConnection connection, int bytes) throws Exception {
        SyncGroupRequest request = SyncGroupRequest.builder()
                .assignments(List.of(SyncGroupRequestAssignment.builder()
                        .assignment(ByteBuffer.allocate(bytes))
                        .build()))
                .build();
        byte[] frame = RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.SYNC_GROUP, 0, 1, "test"), request);
        List<CompletableFuture<ByteBuffer>> responses = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            responses.add(connection.sendFrame(ByteBuffer.wrap(frame)));
        }
        for (CompletableFuture<ByteBuffer> response : responses) {
            track(response.get(60, SECONDS));
        }
    }

    private void awaitCollected(int frames) throws Exception {
        Await.until(frames + " frames", () -> tracked.size() >= frames);
        assertEquals(frames, tracked.size());
        Await.until("the collection of all frames", () -> {
            System.gc();
            return tracked.stream().allMatch(frame -> frame.refersTo(null));
        });
    }
}
