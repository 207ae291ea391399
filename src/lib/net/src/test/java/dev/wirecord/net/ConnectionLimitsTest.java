package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every limit holds on server, proxy and mock, and a connection that exceeds one is closed with one log line. */
@Tag("slow")
class ConnectionLimitsTest {
    private static final HeartbeatRequest HEARTBEAT = new HeartbeatRequestBuilder().build();
    private static final HeartbeatResponse ALIVE = new HeartbeatResponseBuilder().build();
    private static final MetadataRequest METADATA = new MetadataRequestBuilder().build();
    private static final MetadataResponse LARGE =
            new MetadataResponseBuilder().clusterId("x".repeat(30_000)).build();
    private static final ConnectionLimits DEFAULT =
            ConnectionLimits.DEFAULT.withIdleTimeout(Duration.ofSeconds(Long.MAX_VALUE));

    /** Also limits the time between a test's connect and its first write, so it must outlast a GC pause. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(5);

    enum Kind {
        SERVER,
        PROXY,
        MOCK
    }

    private final CapturedLog log = new CapturedLog();
    private final MockBroker upstream = MockBroker.start();

    @AfterEach
    void close() {
        upstream.close();
        log.close();
    }

    @ParameterizedTest
    @EnumSource
    void maxRequestBytesIsInclusive(Kind kind) throws Exception {
        // A header of 13 bytes, two empty strings and an int32.
        try (ScriptedBroker broker = start(kind, DEFAULT.withMaxRequestBytes(21));
                RawClient client = new RawClient(broker.address())) {
            client.add(0, HEARTBEAT)
                    .add(0, new HeartbeatRequestBuilder().groupId("g").build())
                    .send();

            assertEquals(List.of(1), client.readUntilClosed());
            assertLogged(client, "a request of 22 bytes exceeds maxRequestBytes of 21");
        }
    }

    @ParameterizedTest
    @EnumSource
    void maxConnectionsAdmitsANewClientWhenOneLeaves(Kind kind) throws Exception {
        try (ScriptedBroker broker = start(kind, DEFAULT.withMaxConnections(1))) {
            try (RawClient first = new RawClient(broker.address());
                    RawClient second = new RawClient(broker.address())) {
                assertEquals(List.of(), second.readUntilClosed());
                assertLogged(second, "maxConnections of 1 exceeded");
                assertEquals(1, first.add(0, HEARTBEAT).send().readCorrelationId());
            }
            Await.until("a free connection", () -> {
                try (RawClient third = new RawClient(broker.address())) {
                    return third.add(0, HEARTBEAT).send().read().isPresent();
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void idleTimeoutClosesClientsThatAreSilentOrDoNotRead(Kind kind) throws Exception {
        try (ScriptedBroker broker = start(kind, DEFAULT.withIdleTimeout(IDLE_TIMEOUT));
                RawClient silent = new RawClient(broker.address());
                RawClient stuck = new RawClient(broker.address());
                RawClient delayed = new RawClient(broker.address())) {
            (kind == Kind.PROXY ? upstream : broker).on(MetadataRequest.class).answer(request -> LARGE);
            broker.on(HeartbeatRequest.class).delay(IDLE_TIMEOUT.plusMillis(500));
            delayed.add(0, HEARTBEAT).send();
            stuck.repeat(2000, 2, METADATA).send();

            assertLogged(silent, "idleTimeout of 5 s exceeded");
            assertLogged(stuck, "idleTimeout of 5 s exceeded");
            assertEquals(List.of(), silent.readUntilClosed());
            assertTrue(stuck.readUntilClosed().size() < 2000);
            assertEquals(1, delayed.readCorrelationId());
        }
    }

    @ParameterizedTest
    @EnumSource
    void oneInFlightRequestMakesAnswerLaterSequential(Kind kind) throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        try (ScriptedBroker broker = start(kind, DEFAULT.withMaxInFlightRequests(1));
                RawClient client = new RawClient(broker.address())) {
            broker.on(ProduceRequest.class).answerLater(request -> {
                events.add("start " + request.acks());
                return CompletableFuture.supplyAsync(
                        () -> {
                            events.add("end " + request.acks());
                            return new ProduceResponseBuilder().build();
                        },
                        CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
            });
            for (short acks = -1; acks <= 1; acks++) {
                client.add(3, new ProduceRequestBuilder().acks(acks).build());
            }
            client.send().socket().shutdownOutput();

            assertEquals(List.of(1, 3), client.readUntilClosed());
            assertEquals(List.of("start -1", "end -1", "start 0", "end 0", "start 1", "end 1"), events);
        }
    }

    @Test
    void idleTimeoutAlsoAppliesWhileARequestWaitsForABroker() throws Exception {
        // Encoded before connecting, because the connection would be idle meanwhile.
        byte[] largeProduce = RawClient.FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.PRODUCE, 3, 3, "raw"),
                MockRequests.produce("orders", new RecordBatchBuilder(), "x".repeat(16 << 20))
                        .build());
        try (MockBroker mock = MockBroker.builder().idleTimeout(IDLE_TIMEOUT).start();
                KafkaProxy proxy = KafkaProxy.builder(upstream.address())
                        .idleTimeout(IDLE_TIMEOUT)
                        .start();
                RawClient polling = new RawClient(mock.address());
                RawClient producing = new RawClient(proxy.address())) {
            mock.topic("orders").create(1);
            polling.add(12, MockRequests.fetch("orders", 1, Integer.MAX_VALUE))
                    .add(0, HEARTBEAT)
                    .send();
            producing.add(1, METADATA).send().readCorrelationId();
            upstream.on(HeartbeatRequest.class).delay(Duration.ofHours(1));
            producing.add(0, HEARTBEAT).add(largeProduce).send();
            proxy.broker(1).silence();
            try (RawClient silenced = new RawClient(proxy.broker(1).address())) {
                silenced.add(0, HEARTBEAT).send();

                for (RawClient client : List.of(polling, producing, silenced)) {
                    assertEquals(List.of(), client.readUntilClosed());
                    assertLogged(client, "idleTimeout of 5 s exceeded");
                }
            }
        }
    }

    @Test
    void aClientThatDoesNotReadBlocksNeitherManyThreadsNorTheCompletingOne() throws Exception {
        int count = 900;
        Queue<CompletableFuture<MetadataResponse>> due = new ConcurrentLinkedQueue<>();
        try (KafkaServer server = KafkaServer.start();
                RawClient client = new RawClient(server.address())) {
            server.on(MetadataRequest.class).answerLater(request -> {
                CompletableFuture<MetadataResponse> response = new CompletableFuture<>();
                due.add(response);
                return response;
            });
            client.repeat(count, 2, METADATA).send();
            Await.until("all handlers", () -> due.size() == count);

            due.forEach(response -> response.complete(LARGE));

            long threads = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("kafka-server"))
                    .count();
            assertTrue(threads < 50, threads + " threads");
            for (int id = 1; id <= count; id++) {
                assertEquals(id, client.readCorrelationId());
            }
        }
    }

    @Test
    void framesAreLimitedUntilAuthentication() throws Exception {
        try (MockBroker mock = MockBroker.builder()
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .start();
                RawClient stranger = new RawClient(mock.address());
                KafkaConnection alice = KafkaConnection.to(mock.address())
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
            stranger.add(ByteBuffer.allocate(Integer.BYTES).putInt(524_289).array())
                    .send();

            assertEquals(List.of(), stranger.readUntilClosed());
            assertLogged(stranger, "a request of 524289 bytes exceeds the limit of 524288 before authentication");
            ProduceRequest large = MockRequests.produce("orders", new RecordBatchBuilder(), "x".repeat(600_000))
                    .build();
            assertEquals(1, alice.send(large).get().responses().size());
        }
    }

    @Test
    void invalidLimitsAreRejectedByName() {
        KafkaServerBuilder builder = KafkaServer.builder();

        assertRejected("maxConnections must be positive, but was 0", () -> builder.maxConnections(0));
        assertRejected("maxInFlightRequests must be positive, but was 0", () -> builder.maxInFlightRequests(0));
        assertRejected("maxRequestBytes must not be negative, but was -1", () -> builder.maxRequestBytes(-1));
        assertRejected("idleTimeout must be at least 1 ms, but was PT0S", () -> builder.idleTimeout(Duration.ZERO));
    }

    private static void assertRejected(String message, Executable call) {
        assertEquals(message, assertThrows(IllegalArgumentException.class, call).getMessage());
    }

    private void assertLogged(RawClient client, String reason) throws Exception {
        String from = "127.0.0.1:" + client.socket().getLocalPort();
        assertEquals(List.of("Closed the connection from " + from + ": " + reason), log.await(from));
    }

    private ScriptedBroker start(Kind kind, ConnectionLimits limits) {
        ScriptedBroker broker = switch (kind) {
            case SERVER ->
                KafkaServer.builder()
                        .maxConnections(limits.maxConnections())
                        .maxRequestBytes(limits.maxRequestBytes())
                        .maxInFlightRequests(limits.maxInFlightRequests())
                        .idleTimeout(limits.idleTimeout())
                        .start();
            case PROXY ->
                KafkaProxy.builder(upstream.address())
                        .maxConnections(limits.maxConnections())
                        .maxRequestBytes(limits.maxRequestBytes())
                        .maxInFlightRequests(limits.maxInFlightRequests())
                        .idleTimeout(limits.idleTimeout())
                        .start();
            case MOCK ->
                MockBroker.builder()
                        .maxConnections(limits.maxConnections())
                        .maxRequestBytes(limits.maxRequestBytes())
                        .maxInFlightRequests(limits.maxInFlightRequests())
                        .idleTimeout(limits.idleTimeout())
                        .start();
        };
        broker.on(HeartbeatRequest.class).answer(request -> ALIVE);
        return broker;
    }
}
