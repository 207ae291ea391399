package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.filter.Filter;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link KafkaServer#closeGracefully} does after its last write. */
class GracefulCloseTest extends SocketFixture {

    private static final Duration LONG = Duration.ofSeconds(8 * TIMEOUT_SECONDS);
    private static final byte[] CLOSE_NOTICE = HexFormat.of().parseHex("ff5743");

    @KafkaMessage(apiKey = 10_041, type = MessageType.REQUEST, versions = "0")
    record ReadRequest(int size) implements KafkaRequest<ReadResponse> {}

    @KafkaMessage(apiKey = 10_041, type = MessageType.RESPONSE, versions = "0")
    record ReadResponse(ByteBuffer data) {}

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger written = new AtomicInteger();
    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    private KafkaServerBuilder serve(KafkaServerBuilder builder) {
        return builder.filterTimeout(LONG)
                .metrics(metrics -> written.addAndGet(metrics.apiKey() == 10_041 ? 1 : 0))
                .filter(Filter.serve(ReadRequest.class, (request, context) -> {
                    started.incrementAndGet();
                    return gate.thenApply(open -> new ReadResponse(ByteBuffer.allocate(request.size())));
                }));
    }

    private static byte[] request(int size) {
        return ByteBuffer.allocate(18)
                .putInt(14)
                .putShort((short) 10_041)
                .putShort((short) 0)
                .putInt(7)
                .putShort((short) -1)
                .putInt(size)
                .array();
    }

    /** Connects with a small receive buffer, and returns once the server has written a response that nobody reads. */
    private Socket withUnreadResponse(KafkaServer server, int size) throws IOException, InterruptedException {
        gate.complete(true);
        Socket client = new Socket();
        client.setReceiveBufferSize(4096);
        client.setSoTimeout(TIMEOUT_SECONDS * 1000);
        client.connect(socketAddress(server.address()));
        client.getOutputStream().write(request(size));
        await("the response", () -> written.get() == 1);
        return client;
    }

    @Test
    @Tag("slow")
    void waitsWhileAClientSends() throws Exception {
        try (KafkaServer server = serve(KafkaServer.service()).start();
                Socket client = withUnreadResponse(server, 0)) {
            Future<Boolean> closed = pool.submit(() -> server.closeGracefully(Duration.ofMillis(1500)));
            try {
                await("the close", () -> !trySend(client) || closed.isDone());
            } finally {
                assertFalse(closed.get(TIMEOUT_SECONDS, SECONDS));
            }
        }
    }

    private static boolean trySend(Socket client) {
        try {
            client.getOutputStream().write(request(0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    @Tag("slow")
    void waitsUntilASilentClientHasReceivedItsResponses() throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux reports undelivered data");
        try (KafkaServer server = serve(KafkaServer.service()).start();
                Socket client = withUnreadResponse(server, 30_000)) {
            Future<Boolean> closed = pool.submit(() -> server.closeGracefully(LONG));
            assertThrows(TimeoutException.class, () -> closed.get(1500, MILLISECONDS));

            client.getOutputStream().write(request(0));
            client.getInputStream().skipNBytes(12 + 30_000);
            assertArrayEquals(CLOSE_NOTICE, client.getInputStream().readAllBytes());
            client.shutdownOutput();
            assertTrue(closed.get(TIMEOUT_SECONDS, SECONDS));
        }
    }

    @Test
    void returnsFalseIfAResponseIsUndeliveredAtTheTimeout() throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux reports undelivered data");
        try (KafkaServer server = serve(KafkaServer.service()).start();
                Socket client = withUnreadResponse(server, 30_000)) {
            assertFalse(server.closeGracefully(Duration.ofMillis(700)));
            assertTrue(client.isConnected());
        }
    }

    @Test
    void aSilentClientDoesNotUseUpTheTimeout() throws Exception {
        try (KafkaServer server = serve(KafkaServer.service()).start();
                Socket client = withUnreadResponse(server, 0)) {
            assertTrue(pool.submit(() -> server.closeGracefully(LONG)).get(TIMEOUT_SECONDS, SECONDS));
            assertEquals(12 + CLOSE_NOTICE.length, client.getInputStream().readAllBytes().length);
        }
    }

    @Test
    void aClientWhoseWriteFailsStillReadsTheResponsesThatHaveArrived() throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "other systems can discard unread data at a reset");
        CompletableFuture<Boolean> callback = new CompletableFuture<>();
        try (KafkaServer server = serve(KafkaServer.service()).start();
                KafkaConnection client = KafkaConnection.open(server.address())) {
            Future<?> first = client.send(new ReadRequest(0)).thenRun(callback::join);
            Future<ReadResponse> second = client.send(new ReadRequest(5));
            await("both calls", () -> started.get() == 2);
            gate.complete(true);
            assertTrue(server.closeGracefully(LONG));

            List<Future<?>> late = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                late.add(client.send(new ReadRequest(0)));
                Thread.sleep(10);
            }
            callback.complete(true);
            first.get(TIMEOUT_SECONDS, SECONDS);
            assertEquals(5, second.get(TIMEOUT_SECONDS, SECONDS).data().remaining());
            await("the late calls", () -> late.stream().allMatch(Future::isDone));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endsTlsWithACloseNotify(boolean isService) throws Exception {
        gate.complete(true);
        CompletableFuture<SslCloseCompletionEvent> end = new CompletableFuture<>();
        try (KafkaServer server = serve(isService ? KafkaServer.service() : KafkaServer.builder())
                .tls(TestTls.CONTEXT)
                .start()) {
            Channel client = new Bootstrap()
                    .group(threads)
                    .channel(NioSocketChannel.class)
                    .handler(initializer(channel -> channel.pipeline()
                            .addLast(TestTls.handler(true), new ChannelInboundHandlerAdapter() {
                                @Override
                                public void channelRead(ChannelHandlerContext context, Object response) {
                                    ReferenceCountUtil.release(response);
                                }

                                @Override
                                public void userEventTriggered(ChannelHandlerContext context, Object event) {
                                    if (event instanceof SslCloseCompletionEvent close) {
                                        end.complete(close);
                                    }
                                }
                            })))
                    .connect(socketAddress(server.address()))
                    .sync()
                    .channel();
            client.writeAndFlush(Unpooled.wrappedBuffer(request(0))).sync();
            await("the response", () -> written.get() == 1);

            assertTrue(server.closeGracefully(LONG));
            assertTrue(end.get(TIMEOUT_SECONDS, SECONDS).isSuccess());
        }
    }
}
