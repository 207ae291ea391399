package dev.wirecord.netty;

import static dev.wirecord.conversation.ApiKeys.PRODUCE;
import static dev.wirecord.netty.KafkaFrames.heartbeat;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.filter.FilterChain;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A close forwards the requests with acks=0 that wait for a session check, but not before the broker could refuse the client. */
@Tag("slow")
class CloseDuringSessionCheckTest extends SocketFixture {

    private static final byte[] ACKS_ZERO = KafkaFrames.produce(1, 0, "orders", 10);

    @Test
    void closeForwardsAcksZeroOnceTheBrokerConfirmsTheSession() throws Exception {
        try (Gateway gateway = new Gateway()) {
            gateway.send(ACKS_ZERO, ACKS_ZERO, ACKS_ZERO);
            try (Socket broker = gateway.accept()) {
                ByteBuffer check = readFrame(broker);

                var _ = gateway.channel().close();
                broker.getOutputStream().write(offerWithoutSasl(check));

                assertEquals(List.of(PRODUCE, PRODUCE, PRODUCE), remainingApiKeys(broker));
            }
        }
    }

    /** Has both kinds of close, so that it waits for a stall only once. */
    @Test
    void closeForwardsAcksZeroToAStalledBroker() throws Exception {
        try (Gateway abrupt = new Gateway();
                Gateway graceful = new Gateway()) {
            abrupt.send(ACKS_ZERO, heartbeat(2, "g"), ACKS_ZERO);
            graceful.send(heartbeat(2, "g"), ACKS_ZERO, heartbeat(3, "g"), ACKS_ZERO);

            var _ = graceful.channel().close();
            assertEquals(List.of(PRODUCE, PRODUCE), graceful.apiKeysAfterTheCheck());

            abrupt.closeFromAnEarlierHandler();
            assertEquals(List.of(PRODUCE, PRODUCE), abrupt.apiKeysAfterTheCheck());
        }
    }

    /** The event loop chooses the order of its channels, so there are enough gateways to make both orders likely. */
    @Test
    void aShutdownForwardsEachRequestWithAcksZeroOnce() throws Exception {
        Map<Gateway, Socket> brokers = new LinkedHashMap<>();
        try {
            for (int i = 0; i < 12; i++) {
                Gateway gateway = new Gateway();
                gateway.send(ACKS_ZERO, heartbeat(2, "g"), ACKS_ZERO);
                brokers.put(gateway, gateway.accept());
                readFrame(brokers.get(gateway));
            }

            assertTrue(threads.shutdownGracefully(0, TIMEOUT_SECONDS, SECONDS).await(TIMEOUT_SECONDS, SECONDS));

            for (var entry : brokers.entrySet()) {
                Gateway gateway = entry.getKey();
                List<Integer> apiKeys = remainingApiKeys(entry.getValue());
                assertEquals(
                        List.of(PRODUCE, PRODUCE), apiKeys.isEmpty() ? gateway.apiKeysOfNextConnection() : apiKeys);
                assertEquals(List.of(PRODUCE, PRODUCE), gateway.filtered);
            }
        } finally {
            for (var entry : brokers.entrySet()) {
                entry.getKey().close();
                entry.getValue().close();
            }
        }
    }

    @Test
    void aShutdownThatClosesTheBrokerFirstReconnectsWithTheSameSettings() throws Exception {
        AttributeKey<String> tenant = AttributeKey.valueOf(getClass(), "tenant");
        List<Channel> connections = new CopyOnWriteArrayList<>();
        Bootstrap settings = new Bootstrap()
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 54_321)
                .attr(tenant, "shop")
                .handler(initializer(broker -> {
                    connections.add(broker);
                    broker.pipeline().addLast(TestTls.handler(true));
                }));
        try (Gateway gateway = new Gateway(settings)) {
            gateway.send(ACKS_ZERO, ACKS_ZERO);
            try (Socket first = tlsServer(gateway.accept())) {
                readFrame(first);

                shutDownInOrder(connections.getFirst(), gateway.channel());

                try (Socket second = tlsServer(gateway.accept())) {
                    // The TLS handshake starts only with the first read, so the requests are still in the relay.
                    assertFalse(threads.terminationFuture().await(100, MILLISECONDS));
                    assertEquals(List.of(PRODUCE, PRODUCE), remainingApiKeys(second));
                }
            }
        }
        assertEquals(2, connections.size());
        Channel second = connections.getLast();
        assertEquals(54_321, second.config().getConnectTimeoutMillis());
        assertEquals("shop", second.attr(tenant).get());
        assertTrue(second.eventLoop().terminationFuture().await(TIMEOUT_SECONDS, SECONDS));
    }

    /** The broker either refuses the connection, or never responds to its TLS handshake. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShutdownEndsIfTheNewConnectionFails(boolean isRefused) throws Exception {
        List<Channel> connections = new CopyOnWriteArrayList<>();
        Bootstrap settings = new Bootstrap().handler(initializer(broker -> {
            connections.add(broker);
            SslHandler tls = TestTls.handler(true);
            tls.setHandshakeTimeoutMillis(0);
            broker.pipeline().addLast(tls);
        }));
        try (Gateway gateway = new Gateway(settings)) {
            gateway.send(ACKS_ZERO, ACKS_ZERO);
            try (Socket first = tlsServer(gateway.accept())) {
                readFrame(first);
                if (isRefused) {
                    gateway.brokerPort.close();
                }

                shutDownInOrder(connections.getFirst(), gateway.channel());

                assertTrue(threads.terminationFuture().await(TIMEOUT_SECONDS, SECONDS));
                assertEquals(2, connections.size());
                assertTrue(connections.getLast().eventLoop().terminationFuture().await(TIMEOUT_SECONDS, SECONDS));
            }
        }
    }

    @Test
    void aShutdownThatClosesTheClientFirstKeepsTheConnection() throws Exception {
        try (Gateway gateway = new Gateway()) {
            gateway.send(ACKS_ZERO, ACKS_ZERO);
            try (Socket broker = gateway.accept()) {
                readFrame(broker);

                shutDownInOrder(gateway.channel());

                assertEquals(List.of(PRODUCE, PRODUCE), remainingApiKeys(broker));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noFilterRunsForAClientThatTheBrokerDisconnects(boolean programClosesFirst) throws Exception {
        try (Gateway gateway = new Gateway()) {
            gateway.send(ACKS_ZERO, ACKS_ZERO);
            try (Socket broker = gateway.accept()) {
                readFrame(broker);

                // In one task, so that no timer runs in between.
                threads.submit(() -> {
                            if (programClosesFirst) {
                                var _ = gateway.channel().close();
                            }
                            broker.shutdownOutput();
                            return null;
                        })
                        .sync();

                assertEquals(List.of(), remainingApiKeys(broker));
            }
            assertEquals(-1, gateway.client.getInputStream().read());
            assertEquals(List.of(), gateway.filtered);
        }
    }

    /** A client can cause such a close, for example with a reset that fails a write. */
    @Test
    void anAbruptCloseRunsNoFilterBeforeTheBrokerCouldRefuseTheClient() throws Exception {
        try (Gateway gateway = new Gateway()) {
            ChannelInboundHandlerAdapter closer = new ChannelInboundHandlerAdapter() {
                @Override
                public void channelReadComplete(ChannelHandlerContext ctx) {
                    ctx.fireChannelReadComplete();
                    var _ = ctx.close();
                }
            };
            // On the event loop, or the request could arrive before Netty has finished adding the handler.
            ChannelPipeline pipeline = gateway.channel().pipeline();
            threads.submit(() -> pipeline.addFirst(closer)).sync();

            gateway.send(ACKS_ZERO);

            assertEquals(List.of(), gateway.apiKeysAfterTheCheck());
            assertFalse(gateway.channel().isOpen());
            assertEquals(List.of(), gateway.filtered);
        }
    }

    /** Shuts down the event loop, and first closes these channels as it would: without their pipelines, and in one task. */
    private void shutDownInOrder(Channel... channels) {
        threads.execute(() -> {
            var _ = threads.shutdownGracefully(0, TIMEOUT_SECONDS, SECONDS);
            for (Channel channel : channels) {
                channel.unsafe().close(channel.voidPromise());
            }
        });
    }

    private static Socket tlsServer(Socket accepted) throws IOException {
        return TestTls.CONTEXT.getSocketFactory().createSocket(accepted, null, true);
    }

    private static byte[] offerWithoutSasl(ByteBuffer request) {
        ApiVersionsResponseData offer = new ApiVersionsResponseData();
        offer.apiKeys().add(new ApiVersionsResponseData.ApiVersion().setApiKey((short) PRODUCE));
        return KafkaFrames.response(request.getInt(4), request.getShort(2), offer);
    }

    /** Reads a frame, and returns it without its size prefix. */
    private static ByteBuffer readFrame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private static List<Integer> remainingApiKeys(Socket broker) throws IOException {
        List<Integer> apiKeys = new ArrayList<>();
        ByteBuffer frames = ByteBuffer.wrap(broker.getInputStream().readAllBytes());
        for (int at = 0; at < frames.limit(); at += Integer.BYTES + frames.getInt(at)) {
            apiKeys.add((int) frames.getShort(at + Integer.BYTES));
        }
        return apiKeys;
    }

    /** A relay with one client, in front of a socket on which the test plays the broker. */
    private final class Gateway implements AutoCloseable {

        final List<Integer> filtered = new CopyOnWriteArrayList<>();
        final Socket client;

        private final ServerSocket brokerPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final CompletableFuture<Channel> channel = new CompletableFuture<>();
        private final Semaphore bytesRead = new Semaphore(0);

        Gateway() throws IOException {
            this(new Bootstrap());
        }

        Gateway(Bootstrap settings) throws IOException {
            brokerPort.setSoTimeout(TIMEOUT_SECONDS * 1000);
            FilterChain chain = FilterChain.of((request, context, next) -> {
                filtered.add(request.apiKey());
                return next.send(request);
            });
            client = connect(listen(accepted -> {
                accepted.pipeline()
                        .addLast(
                                new ChannelInboundHandlerAdapter() {
                                    @Override
                                    public void channelRead(ChannelHandlerContext ctx, Object bytes) {
                                        int length = ((ByteBuf) bytes).readableBytes();
                                        ctx.fireChannelRead(bytes);
                                        bytesRead.release(length);
                                    }
                                },
                                new KafkaFrameDecoder(),
                                KafkaFilterHandler.builder(chain).build(),
                                new KafkaRelay(settings.remoteAddress(brokerPort.getLocalSocketAddress())));
                channel.complete(accepted);
            }));
        }

        Channel channel() {
            return channel.join();
        }

        /** Sends each request once the gateway has read the previous one, as a producer does over time. */
        void send(byte[]... requests) throws IOException, InterruptedException {
            for (byte[] request : requests) {
                client.getOutputStream().write(request);
                assertTrue(bytesRead.tryAcquire(request.length, TIMEOUT_SECONDS, SECONDS), "the gateway does not read");
            }
        }

        /** Closes as an idle timeout at the head of the pipeline does, which the filter handler cannot delay. */
        void closeFromAnEarlierHandler() {
            var _ = channel().pipeline().firstContext().close();
        }

        Socket accept() throws IOException {
            Socket broker = brokerPort.accept();
            broker.setSoTimeout(TIMEOUT_SECONDS * 1000);
            return broker;
        }

        List<Integer> apiKeysAfterTheCheck() throws IOException {
            try (Socket broker = accept()) {
                readFrame(broker);
                return remainingApiKeys(broker);
            }
        }

        List<Integer> apiKeysOfNextConnection() throws IOException {
            try (Socket broker = accept()) {
                return remainingApiKeys(broker);
            }
        }

        @Override
        public void close() throws IOException {
            client.close();
            brokerPort.close();
        }
    }
}
