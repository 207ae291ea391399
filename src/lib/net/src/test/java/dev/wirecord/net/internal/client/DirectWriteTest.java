package dev.wirecord.net.internal.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.Dialer;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.Transport;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A caller writes a small request itself on an idle connection. That cannot block only if the send buffer is still empty. */
class DirectWriteTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Pauses the first write before it takes any lock, as the scheduler can. */
    private static final class PausingStream extends FilterOutputStream {
        private final CountDownLatch paused = new CountDownLatch(1);
        private final CountDownLatch secondWrite = new CountDownLatch(1);
        private final Semaphore resume = new Semaphore(0);

        PausingStream(OutputStream target) {
            super(target);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (paused.getCount() > 0) {
                paused.countDown();
                resume.acquireUninterruptibly();
            } else {
                secondWrite.countDown();
            }
            out.write(bytes, offset, length);
        }
    }

    @Test
    void theWriterThreadDoesNotOvertakeADirectWrite() throws Exception {
        try (KafkaServer server = KafkaServer.start()) {
            Endpoint broker = Endpoint.parse(server.address());
            ClientConfig config = new ClientConfig(
                    broker, "test", TIMEOUT, TIMEOUT, Catalog.REGISTRY, null, null, null, false, IOException::new);
            Transport transport = Dialer.dial(broker, null, Deadline.in(TIMEOUT));
            PausingStream stream = new PausingStream(transport.out());
            InFlightRequests inFlight = InFlightRequests.start(config, transport, stream);
            try {
                var direct = CompletableFuture.completedFuture(1).thenComposeAsync(id -> send(inFlight, id));
                assertTrue(stream.paused.await(60, SECONDS));

                var queued = send(inFlight, 2);

                assertFalse(stream.secondWrite.await(500, MILLISECONDS), "the queued request was written first");
                stream.resume.release();
                assertEquals(1, direct.get(60, SECONDS));
                assertEquals(2, queued.get(60, SECONDS));
            } finally {
                stream.resume.release();
                inFlight.close();
            }
        }
    }

    /** Sends a request, and returns the correlation id of its response. */
    private static CompletableFuture<Integer> send(InFlightRequests inFlight, int correlationId) {
        byte[] request = Catalog.FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.API_VERSIONS, 0, correlationId, "test"),
                ApiVersionsRequest.builder().build());
        Call<Integer> call =
                new Call<>("ApiVersions", new SpinWait(), frame -> frame.getInt(frame.position() + Integer.BYTES));
        return inFlight.send(call, ByteBuffer.wrap(request));
    }
}
