package dev.wirecord.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceRequest_TopicProduceDataBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.clients.BlockedCommonPool;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReconnectTest {

    /** The generation of a heartbeat that never gets a response. */
    private static final int STUCK = -1;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private <T extends AutoCloseable> T opened(T resource) {
        opened.add(resource);
        return resource;
    }

    /** Starts a server at the address of the previous one. Clients get its versions only once it has its rules. */
    private KafkaServer start(KafkaServerBuilder builder) {
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        KafkaServer server = opened(builder.address(address)
                .filter((request, context, next) -> ready.thenCompose(done -> next.send(request)))
                .start());
        server.on(HeartbeatRequest.class).answerLater(request -> {
            handled.add(request.generationId());
            return request.generationId() == STUCK
                    ? new CompletableFuture<>()
                    : CompletableFuture.completedFuture(new HeartbeatResponseBuilder().build());
        });
        server.on(ProduceRequest.class).answer(request -> new ProduceResponseBuilder().build());
        ready.complete(true);
        address = new InetSocketAddress(
                address.getAddress(), URI.create("kafka://" + server.address()).getPort());
        return server;
    }

    private static KafkaConnectionBuilder to(KafkaServer server) {
        return KafkaConnection.to(server.address()).reconnect(true);
    }

    /** Drops the server during a call, whose failure shows that the client has noticed. */
    private void crash(KafkaServer server, KafkaConnection client) throws Exception {
        Future<?> call = client.send(heartbeat(STUCK));
        Await.until("the call", () -> handled.contains(STUCK));
        server.close();
        assertFalse(failure(call) instanceof RequestNotHandledException);
        handled.clear();
    }

    private static HeartbeatRequest heartbeat(int generation) {
        return new HeartbeatRequestBuilder().generationId(generation).build();
    }

    private static IOException failure(Future<?> call) {
        return assertInstanceOf(
                IOException.class,
                assertThrows(ExecutionException.class, () -> call.get(30, SECONDS))
                        .getCause());
    }

    private static RequestNotHandledException notHandled(Future<?> call) {
        return assertInstanceOf(RequestNotHandledException.class, failure(call));
    }

    @Test
    void callsWaitInOrderForANewConnectionWithItsOwnAuthenticationAndVersions() throws Exception {
        KafkaServerBuilder builder = KafkaServer.builder().sasl(SaslUsers.of(Map.of("alice", "secret")));
        KafkaServer first = start(builder);
        KafkaConnection client =
                opened(to(first).sasl(SaslLogin.plain("alice", "secret")).open());
        crash(first, client);
        assertTrue(client.isOpen());

        List<CompletableFuture<HeartbeatResponse>> calls = new ArrayList<>();
        IntStream.range(0, 50).forEach(i -> calls.add(client.send(heartbeat(i))));
        Future<?> cancelled = client.send(heartbeat(1000));
        cancelled.cancel(false);
        start(builder.versions(HeartbeatRequest.class, 0, 2));
        IntStream.range(50, 100).forEach(i -> calls.add(client.send(heartbeat(i))));

        for (Future<?> call : calls) {
            call.get(30, SECONDS);
        }
        assertEquals(IntStream.range(0, 100).boxed().toList(), handled);
        assertTrue(client.versions().contains(new ApiVersionRange(ApiKeys.HEARTBEAT, 0, 2)));
    }

    @Test
    void aWaitingRequestKeepsItsValues() throws Exception {
        KafkaServer first = start(KafkaServer.builder());
        KafkaConnection client = opened(to(first).open());
        crash(first, client);

        // No version has both the name and the id.
        ProduceRequest.TopicProduceData topic = new ProduceRequest_TopicProduceDataBuilder()
                .name("orders")
                .topicId(new UUID(1, 2))
                .build();
        Future<?> named = client.send(new ProduceRequestBuilder()
                .acks((short) 1)
                .topicData(List.of(topic))
                .build());
        List<ProduceRequest.TopicProduceData> reused = new ArrayList<>(List.of(
                new ProduceRequest_TopicProduceDataBuilder().name("payments").build()));
        Future<?> changed = client.send(new ProduceRequest(null, (short) 1, 0, reused, TaggedFields.EMPTY));
        reused.clear();
        ByteBuffer frame = ByteBuffer.wrap(new Frames(CodecRegistry.load())
                .encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 0, 77, null), heartbeat(5)));
        Future<ByteBuffer> encoded = client.sendFrame(frame);
        frame.put(new byte[frame.remaining()]);
        KafkaServer second = start(KafkaServer.builder().versions(ProduceRequest.class, 3, 9));

        named.get(30, SECONDS);
        changed.get(30, SECONDS);
        assertEquals(77, encoded.get(30, SECONDS).getInt(Integer.BYTES));
        assertEquals(List.of(5), handled);
        assertEquals(
                List.of("orders", "payments"),
                second.exchanges().of(ProduceRequest.class).stream()
                        .map(exchange -> exchange.request().topicData().get(0).name())
                        .toList());
    }

    @Test
    void aCallThatGetsNoConnectionWithinItsTimeoutIsNeverSent() throws Exception {
        KafkaServer first = start(KafkaServer.builder());
        KafkaConnection client =
                opened(to(first).requestTimeout(Duration.ofSeconds(1)).open());
        crash(first, client);

        RequestNotHandledException failure = notHandled(client.send(heartbeat(1)));
        assertInstanceOf(SocketTimeoutException.class, failure.getCause());
        assertTrue(
                String.valueOf(failure.getMessage())
                        .startsWith("The request was not handled. Timed out reconnecting to " + first.address()
                                + " after 1 s."),
                failure.getMessage());

        start(KafkaServer.builder());
        Await.until(
                "a call",
                () -> client.send(heartbeat(2))
                        .handle((response, error) -> error == null)
                        .get(30, SECONDS));
        assertFalse(handled.contains(1));
    }

    @Test
    void callsTimeOutWhileTheCommonPoolAndACallbackAreBlocked() throws Exception {
        KafkaServer server = start(KafkaServer.builder());
        KafkaConnection client =
                opened(to(server).requestTimeout(Duration.ofSeconds(1)).open());
        server.close();
        failure(client.send(heartbeat(1)));

        RequestNotHandledException failure = BlockedCommonPool.during(() -> client.send(heartbeat(2))
                .handle((response, error) -> notHandled(client.send(heartbeat(3))))
                .get(60, SECONDS));

        assertInstanceOf(SocketTimeoutException.class, failure.getCause());
    }

    @Test
    void attemptsBackOff() throws Exception {
        KafkaServer first = start(KafkaServer.builder());
        KafkaConnection client = opened(to(first).open());
        crash(first, client);

        try (ServerSocket closing = new ServerSocket(address.getPort(), 0, address.getAddress())) {
            closing.setSoTimeout(30_000);
            long start = System.nanoTime();
            Future<?> call = client.send(heartbeat(1));
            for (int attempt = 0; attempt < 4; attempt++) {
                closing.accept().close();
            }
            // 50, 100 and 200 ms, less the jitter.
            assertTrue(System.nanoTime() - start >= Duration.ofMillis(280).toNanos());

            client.close();
            notHandled(call);
            notHandled(client.send(heartbeat(2)));
            assertFalse(client.isOpen());
        }
    }

    @Test
    void rejectedCredentialsFailTheWaitingCallsAtOnce() throws Exception {
        KafkaServer first = start(KafkaServer.builder().sasl(SaslUsers.of(Map.of("alice", "secret"))));
        KafkaConnection client = opened(to(first)
                .sasl(SaslLogin.plain("alice", "secret"))
                .requestTimeout(Duration.ofMinutes(5))
                .open());
        crash(first, client);
        start(KafkaServer.builder().sasl(SaslUsers.of(Map.of("alice", "rotated"))));

        assertInstanceOf(
                SaslException.class, notHandled(client.send(heartbeat(1))).getCause());
    }

    @Test
    void aRequestThatWasStillQueuedIsNotHandled() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, address.getAddress())) {
            KafkaConnection client = opened(KafkaConnection.to("localhost:" + server.getLocalPort())
                    .versions(List.of(new ApiVersionRange(ApiKeys.HEARTBEAT, 4, 4)))
                    .reconnect(true)
                    .open());
            ByteBuffer large = ByteBuffer.allocate(32 << 20);
            large.putInt(0, large.capacity() - Integer.BYTES).putShort(Integer.BYTES, (short) ApiKeys.HEARTBEAT);
            Future<?> written = client.sendFrame(large);
            Future<?> queued;
            try (Socket socket = server.accept()) {
                // The writer has started, and cannot finish.
                socket.setSoTimeout(30_000);
                socket.getInputStream().skipNBytes(1);
                queued = client.send(heartbeat(1));
            }

            assertFalse(failure(written) instanceof RequestNotHandledException);
            notHandled(queued);
        }
    }

    @Test
    void aServiceReportsItsGracefulCloseThroughTls(@TempDir Path directory) throws Exception {
        SSLContext tls = TestCertificate.create(directory).identity();
        KafkaServer server = start(KafkaServer.service().tls(tls));
        KafkaConnection client =
                opened(KafkaConnection.to(server.address()).tls(tls).open());

        assertTrue(server.closeGracefully(Duration.ofSeconds(30)));
        notHandled(client.send(heartbeat(1)));
    }

    @Test
    void theGracefulCloseOfAnotherServerSuggestsNoReason() throws Exception {
        KafkaServer server = start(KafkaServer.builder());
        KafkaConnection client = opened(KafkaConnection.open(server.address()));
        Future<?> call = client.send(heartbeat(STUCK));
        Await.until("the call", () -> handled.contains(STUCK));

        assertFalse(server.closeGracefully(Duration.ZERO));
        assertEquals(
                "The connection to " + server.address() + " was lost: the broker closed it",
                failure(call).getMessage());
    }

    @Test
    void aCloseAtTheFirstRequestSuggestsSasl() {
        KafkaServer server = start(KafkaServer.builder().sasl(SaslUsers.of(Map.of("alice", "secret"))));
        KafkaConnection client = opened(KafkaConnection.open(server.address()));

        assertEquals(
                "The connection to " + server.address()
                        + " was lost: the broker closed it at the first request (does the listener require SASL?)",
                failure(client.send(heartbeat(1))).getMessage());
    }
}
