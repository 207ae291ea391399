package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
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
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequestBuilder;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.KafkaServerBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link KafkaServer#closeGracefully} does after its last write. */
@Tag("slow")
class GracefulCloseTest extends SocketFixture {

    private static final Duration LONG = Duration.ofSeconds(8 * TIMEOUT_SECONDS);
    private static final Frames FRAMES = new Frames(CodecRegistry.load());
    private static final byte[] CLOSE_NOTICE = HexFormat.of().parseHex("ff5743");

    @KafkaMessage(apiKey = 10_041, type = MessageType.REQUEST, versions = "0", flexible = "none")
    record ReadRequest(int size) implements KafkaRequest<ReadResponse> {}

    @KafkaMessage(apiKey = 10_041, type = MessageType.RESPONSE, versions = "0", flexible = "none")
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

    private Socket connect(KafkaServer server) throws IOException {
        Socket client = new Socket();
        client.setReceiveBufferSize(4096);
        client.setSoTimeout(TIMEOUT_SECONDS * 1000);
        client.connect(socketAddress(server.address()));
        return client;
    }

    /** Connects with a small receive buffer, and returns once the server has written a response that nobody reads. */
    private Socket withUnreadResponse(KafkaServer server, int size) throws IOException, InterruptedException {
        gate.complete(true);
        Socket client = connect(server);
        int before = written.get();
        client.getOutputStream().write(request(size));
        await("the response", () -> written.get() > before);
        return client;
    }

    @Test
    void waitsWhileAClientSends() throws Exception {
        long deadline = System.nanoTime() + LONG.toNanos();
        while (!checkCloseWhileSending()) {
            assertTrue(
                    System.nanoTime() - deadline < 0, "timed out waiting for a run in which the client did not pause");
        }
    }

    /** Returns false if the machine paused the client for nearly a second, after which the server may close. */
    private boolean checkCloseWhileSending() throws Exception {
        try (KafkaServer server = serve(KafkaServer.service()).start();
                Socket client = withUnreadResponse(server, 0)) {
            AtomicLong lastSend = new AtomicLong(System.nanoTime());
            LongSummaryStatistics pauses = new LongSummaryStatistics();
            Future<Boolean> closed = pool.submit(() -> server.closeGracefully(Duration.ofMillis(1500)));
            await("the close", () -> {
                boolean isClosed = !trySend(client) || closed.isDone();
                long now = System.nanoTime();
                pauses.accept(now - lastSend.getAndSet(now));
                return isClosed;
            });
            boolean isGraceful = closed.get(TIMEOUT_SECONDS, SECONDS);
            if (isGraceful && pauses.getMax() > MILLISECONDS.toNanos(900)) {
                return false;
            }
            assertFalse(isGraceful);
            return true;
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

            // Nothing has reset the connection, so the operating system still delivers the response.
            assertEquals(
                    12 + 30_000 + CLOSE_NOTICE.length, client.getInputStream().readAllBytes().length);
        }
    }

    /** The smaller response fits into the send buffer, and the larger one blocks the write. */
    @ParameterizedTest
    @ValueSource(ints = {30_000, 20_000_000})
    void anUnreadFetchResponseDoesNotDelayTheClose(int size) throws Exception {
        try (KafkaServer server = serveFetches(size).start();
                Socket client = connect(server)) {
            client.getOutputStream().write(fetch());
            await("the response", () -> hasInput(client));

            assertTrue(pool.submit(() -> server.closeGracefully(LONG)).get(TIMEOUT_SECONDS, SECONDS));

            // The close notice must not follow a truncated response, because that request was handled.
            byte[] received = client.getInputStream().readAllBytes();
            boolean isComplete = received.length > ByteBuffer.wrap(received).getInt() + 4;
            byte[] end = Arrays.copyOfRange(received, received.length - CLOSE_NOTICE.length, received.length);
            assertEquals(isComplete, Arrays.equals(CLOSE_NOTICE, end));
        }
    }

    @ParameterizedTest
    @CsvSource({"ShareFetch, 30000", "Read Fetch, 30000", "Fetch Read, 30000", "Read Fetch, 20000000"})
    void anyOtherUnreadResponseDelaysTheClose(String apis, int fetchSize) throws Exception {
        assumeTrue(OS.LINUX.isCurrentOs(), "only Linux reports undelivered data");
        try (KafkaServer server = serveFetches(fetchSize).start();
                Socket client = connect(server)) {
            ByteArrayOutputStream requests = new ByteArrayOutputStream();
            for (String api : apis.split(" ", -1)) {
                requests.write(api.equals("Read") ? request(30_000) : api.equals("Fetch") ? fetch() : shareFetch());
            }
            requests.writeTo(client.getOutputStream());
            await("the handlers", () -> started.get() == apis.split(" ", -1).length);
            gate.complete(true);
            await("a response", () -> hasInput(client));

            assertFalse(server.closeGracefully(Duration.ofMillis(1500)));
        }
    }

    private KafkaServerBuilder serveFetches(int size) {
        TaggedFields padding = TaggedFields.of(new TaggedField(99, ByteBuffer.allocate(size)));
        return serve(KafkaServer.service())
                .filter(Filter.serve(FetchRequest.class, (request, context) -> {
                    started.incrementAndGet();
                    return completedFuture(new FetchResponseBuilder()
                            .unknownTaggedFields(padding)
                            .build());
                }))
                .filter(Filter.serve(ShareFetchRequest.class, (request, context) -> {
                    started.incrementAndGet();
                    return completedFuture(new ShareFetchResponseBuilder()
                            .unknownTaggedFields(padding)
                            .build());
                }));
    }

    private static byte[] fetch() {
        return FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.FETCH, 12, 8, "consumer"), new FetchRequestBuilder().build());
    }

    private static byte[] shareFetch() {
        return FRAMES.encodeRequest(
                new RequestHeader(ApiKeys.SHARE_FETCH, 1, 9, "consumer"), new ShareFetchRequestBuilder().build());
    }

    private static boolean hasInput(Socket client) {
        try {
            return client.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
