package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.net.filter.FilterChain;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultChannelPipeline;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks which exceptions the filter handler logs, and which it passes on. */
class ServiceExceptionsTest extends SocketFixture {

    private final Logger handlerLogger = Logger.getLogger(KafkaFilterHandler.class.getName());
    private final Logger nettyLogger = Logger.getLogger(DefaultChannelPipeline.class.getName());
    private final List<LogRecord> logged = new CopyOnWriteArrayList<>();
    private final List<Throwable> unhandled = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Channel> accepted = new CompletableFuture<>();
    private final KafkaFilterHandler handler = KafkaFilterHandler.builder(
                    FilterChain.of((request, context, next) -> next.send(request)))
            .build();

    @BeforeEach
    void captureLogs() {
        handlerLogger.setLevel(Level.FINE);
        handlerLogger.setFilter(record -> !logged.add(record));
        nettyLogger.setFilter(record -> !unhandled.add(record.getThrown()));
    }

    @AfterEach
    void restoreLogs() {
        handlerLogger.setLevel(null);
        handlerLogger.setFilter(null);
        nettyLogger.setFilter(null);
    }

    @Test
    void aResetIsLoggedAtDebugWithTheClientAddress() throws Exception {
        String expected;
        try (Socket client = open()) {
            expected = "FINE Closing the connection from " + client.getLocalSocketAddress();
            client.setSoLinger(true, 0);
        }
        awaitClose();

        assertEquals(List.of(expected), lines());
        assertEquals(List.of(), unhandled);
    }

    @Test
    void aMalformedFrameIsLoggedAsOneLine() throws Exception {
        // The rate limit is static, and another test may just have used it.
        Thread.sleep(1100);
        try (Socket client = open()) {
            client.getOutputStream().write(new byte[] {-1, -1, -1, -1});
            awaitClose();

            String expected = "INFO Closing the connection from " + client.getLocalSocketAddress() + ": ";
            assertTrue(lines().get(0).startsWith(expected), lines().toString());
        }
        assertTrue(logged.stream()
                .allMatch(record ->
                        record.getThrown() == null || record.getLevel().equals(Level.FINE)));
        assertEquals(List.of(), unhandled);
    }

    @Test
    void anyOtherExceptionIsPassedOn() throws Exception {
        Exception failure = new IllegalStateException("bug");
        fire(failure);

        assertEquals(List.of(failure), unhandled);
        assertEquals(List.of(), lines());
    }

    static List<Exception> failures() {
        return List.of(new IOException("reset"), new DecoderException("malformed"), new IllegalStateException("bug"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aLaterHandlerGetsEveryException(Exception failure) throws Exception {
        List<Throwable> caught = new CopyOnWriteArrayList<>();
        fire(failure, new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                caught.add(cause);
            }
        });

        assertEquals(List.of(failure), caught);
        assertEquals(List.of(), lines());
    }

    @ParameterizedTest
    @MethodSource("failures")
    void anEmbeddedChannelGetsEveryException(Exception failure) {
        EmbeddedChannel channel = new EmbeddedChannel(handler);
        channel.pipeline().fireExceptionCaught(failure);

        assertSame(failure, assertThrows(Exception.class, channel::checkException));
    }

    private Socket open(ChannelHandler... later) throws Exception {
        Socket client = connect(listen(channel -> {
            channel.pipeline().addLast(new KafkaFrameDecoder(), handler).addLast(later);
            accepted.complete(channel);
        }));
        accepted.get(TIMEOUT_SECONDS, SECONDS);
        return client;
    }

    private void fire(Exception failure, ChannelHandler... later) throws Exception {
        try (Socket client = open(later)) {
            accepted.join().pipeline().fireExceptionCaught(failure);
            assertEquals(-1, client.getInputStream().read());
            awaitClose();
        }
    }

    private void awaitClose() throws Exception {
        assertTrue(accepted.join().closeFuture().await(TIMEOUT_SECONDS, SECONDS));
        // The task that closed the channel may still be passing on the exception.
        threads.submit(() -> {}).get(TIMEOUT_SECONDS, SECONDS);
    }

    private List<String> lines() {
        return logged.stream()
                .map(record -> record.getLevel() + " " + record.getMessage())
                .toList();
    }
}
