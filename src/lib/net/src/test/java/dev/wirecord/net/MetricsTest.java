package dev.wirecord.net;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import dev.wirecord.net.rule.Moment;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final BlockingQueue<RequestMetrics> reported = new LinkedBlockingQueue<>();

    private RequestMetrics next() throws InterruptedException {
        return requireNonNull(reported.poll(MockRequests.TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no metrics");
    }

    private static HeartbeatRequest heartbeat(String group) {
        return new HeartbeatRequestBuilder().groupId(group).build();
    }

    @Test
    @Tag("slow")
    void everyRequestIsReportedOnceWithItsOutcome() throws Exception {
        Filter faulty = Filter.of(HeartbeatRequest.class, (request, context, next) -> switch (request.groupId()) {
            case "stuck" -> new CompletableFuture<>();
            case "filter bug" -> throw new IllegalStateException("expected by the test");
            default -> next.apply(request);
        });
        try (MockBroker kafka = MockBroker.builder()
                        .filter(faulty)
                        .filterTimeout(Duration.ofSeconds(5))
                        .metrics(metrics -> {
                            throw new IllegalStateException("expected by the test");
                        })
                        .metrics(reported::add)
                        .start();
                RawClient client = new RawClient(kafka.address())) {
            kafka.topic("t").create(1);
            kafka.on(HeartbeatRequest.class)
                    .where(request -> request.groupId().equals("slow"))
                    .delay(Duration.ofMillis(50));
            kafka.on(HeartbeatRequest.class)
                    .where(request -> request.groupId().equals("last"))
                    .disconnect(Moment.BEFORE_HANDLING);

            byte[] request =
                    RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 1, 1, "c"), heartbeat("slow"));
            client.add(request).send().read();
            RequestMetrics slow = next();
            // The response has a size, a correlation id, a throttle time and an error code.
            assertEquals(new RequestMetrics(12, 1, request.length, 14, slow.latency(), Outcome.RESPONDED), slow);
            assertTrue(slow.latency().toMillis() >= 50);

            client.add(12, new ProduceRequestBuilder().acks((short) 0).build()).send();
            assertEquals("0 NO_RESPONSE", describe(next()));
            client.add(1, heartbeat("filter bug")).send();
            assertEquals("14 FAILED", describe(next()));
            client.add(1, heartbeat("stuck")).send();
            assertEquals("14 TIMED_OUT", describe(next()));
            client.add(1, heartbeat("last")).send().readUntilClosed();
            assertEquals("0 DISCONNECTED", describe(next()));
        }
        assertEquals(List.of(), List.copyOf(reported));
    }

    @Test
    void aServerReportsFailedHandlersAndUnsupportedApis() throws Exception {
        try (KafkaServer server = KafkaServer.builder().metrics(reported::add).start();
                RawClient client = new RawClient(server.address())) {
            server.on(HeartbeatRequest.class).answer(request -> {
                throw new IllegalStateException("expected by the test");
            });

            client.add(1, heartbeat("g"))
                    .add(12, new ProduceRequestBuilder().acks((short) 1).build())
                    .send();

            assertEquals("14 FAILED", describe(next()));
            assertEquals("0 FAILED", describe(next()));
        }
    }

    private static String describe(RequestMetrics metrics) {
        return metrics.responseBytes() + " " + metrics.outcome();
    }

    @Test
    void aProxyWithMetricsStillStreams() throws Exception {
        int size = 400_000;
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaProxy proxy = KafkaProxy.builder("127.0.0.1:" + broker.getLocalPort())
                        .metrics(reported::add)
                        .history(false)
                        .start();
                RawClient client = new RawClient(proxy.address())) {
            broker.setSoTimeout((int) MockRequests.TIMEOUT.toMillis());
            client.add(1, heartbeat("g")).send();
            try (Socket connection = broker.accept()) {
                connection.setSoTimeout((int) MockRequests.TIMEOUT.toMillis());
                new DataInputStream(connection.getInputStream()).readInt();
                byte[] frame =
                        ByteBuffer.allocate(size).putInt(size - 4).putInt(1).array();
                OutputStream out = connection.getOutputStream();
                DataInputStream in = new DataInputStream(client.socket().getInputStream());

                // The client gets the start while the broker still holds the end back.
                out.write(frame, 0, 100_000);
                in.readFully(new byte[1000]);
                CompletableFuture<byte[]> rest = CompletableFuture.supplyAsync(() -> readAll(in, size - 1000));
                out.write(frame, 100_000, size - 100_000);

                assertEquals(size - 1000, rest.get().length);
                assertEquals(size + " RESPONDED", describe(next()));
            }
        }
    }

    private static byte[] readAll(DataInputStream in, int length) {
        try {
            return in.readNBytes(length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void withoutHistoryNothingIsKeptButListenersWork() throws Exception {
        List<Exchange> heard = new CopyOnWriteArrayList<>();
        try (KafkaServer server = KafkaServer.builder().history(false).start();
                RawClient client = new RawClient(server.address())) {
            server.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
            server.exchanges().listen(heard::add);

            client.add(1, heartbeat("g")).send().read();

            Await.until("the listener is called", () -> !heard.isEmpty());
            assertTrue(heard.get(0).answer().isPresent());
            assertEquals(List.of(), server.exchanges().all());
            assertEquals(
                    "await needs the history of exchanges, which history(false) has turned off",
                    assertThrows(IllegalStateException.class, () -> server.await(HeartbeatRequest.class, Duration.ZERO))
                            .getMessage());
        }
    }
}
