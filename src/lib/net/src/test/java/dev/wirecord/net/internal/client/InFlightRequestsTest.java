package dev.wirecord.net.internal.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Dialer;
import dev.wirecord.net.internal.transport.Endpoint;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The threads of a connection keep no frame that they no longer need. A gate lets the test control each write. */
class InFlightRequestsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record Sent(WeakReference<byte[]> request, CompletableFuture<WeakReference<byte[]>> response) {}

    private final KafkaServer server = KafkaServer.start();
    private final Semaphore permits = new Semaphore(0);
    private InFlightRequests inFlight;

    @BeforeEach
    void connect() throws IOException {
        Endpoint broker = Endpoint.parse(server.address());
        ClientConfig config = new ClientConfig(
                broker, "test", TIMEOUT, TIMEOUT, Catalog.REGISTRY, null, null, null, false, IOException::new);
        inFlight = InFlightRequests.start(config, Dialer.dial(broker, null, Deadline.in(TIMEOUT)));
        inFlight.setGate((queued, unconfirmed, clock) -> {
            permits.acquire();
            return 1;
        });
    }

    @AfterEach
    void close() {
        permits.release(10);
        inFlight.close();
        server.close();
    }

    @Test
    void anIdleConnectionKeepsNeitherItsLastRequestNorItsLastResponse() throws Exception {
        permits.release();
        Sent last = send();

        awaitCollected(last.response().get(60, SECONDS));
        awaitCollected(last.request());
        assertTrue(inFlight.isOpen());
    }

    @Test
    void aPartlyWrittenBatchKeepsNoResponse() throws Exception {
        send();
        // The writer waits with the first request, and then takes the next two as one batch.
        Await.until("the writer at the gate", permits::hasQueuedThreads);
        Sent answered = send();
        Sent unwritten = send();

        permits.release(2);

        awaitCollected(answered.response().get(60, SECONDS));
        assertFalse(unwritten.response().isDone());
    }

    private Sent send() {
        RequestHeader header = new RequestHeader(ApiKeys.API_VERSIONS, 0, inFlight.nextCorrelationId(), "test");
        byte[] request = Catalog.FRAMES.encodeRequest(
                header, ApiVersionsRequest.builder().build());
        Call<WeakReference<byte[]>> call = new Call<>("ApiVersions", new SpinWait(), InFlightRequestsTest::track);
        return new Sent(new WeakReference<>(request), inFlight.send(call, ByteBuffer.wrap(request)));
    }

    @SuppressWarnings("ByteBufferBackingArray") // every view of a frame shares the array
    private static WeakReference<byte[]> track(ByteBuffer frame) {
        return new WeakReference<>(frame.array());
    }

    private static void awaitCollected(WeakReference<byte[]> frame) throws Exception {
        Await.until("the collection of a frame", () -> {
            System.gc();
            return frame.refersTo(null);
        });
    }
}
