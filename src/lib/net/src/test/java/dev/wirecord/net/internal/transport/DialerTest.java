package dev.wirecord.net.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Loopback ports stand in for the addresses of one host. */
class DialerTest {

    private static final Endpoint BROKER = new Endpoint("127.0.0.1", 1);
    private static final int WAIT_MS = 10_000;

    private final List<Closeable> sockets = new ArrayList<>();
    private final List<Transport> attempts = new ArrayList<>();

    @AfterEach
    void closeSockets() {
        sockets.forEach(Transport::close);
        attempts.forEach(Transport::close);
    }

    @Test
    @Tag("slow")
    void skipsAnAddressThatHangsInConnect() throws Exception {
        ServerSocket working = listen();
        List<InetSocketAddress> addresses = List.of(withFullBacklog(), refusing(), address(working));
        dialer(WAIT_MS).tryAll(addresses, (transport, attempt) -> attempts.add(transport));
        attempts.get(0).out().write(7);
        assertEquals(7, firstByte(working));
    }

    @Test
    @Tag("slow")
    void triesTheNextAddressSoonAndGivesItsHandshakeAFullShare() throws Exception {
        List<InetSocketAddress> addresses = List.of(withFullBacklog(), address(listen()));
        long start = System.nanoTime();
        int millisLeft = dialer(60_000).tryAll(addresses, (transport, attempt) -> {
            attempts.add(transport);
            return attempt.millisLeft(BROKER, "the test");
        });
        assertTrue(millisSince(start) < 20_000);
        assertTrue(millisLeft > 10_000, millisLeft + " ms");
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void returnsToAnAddressThatWasSlowToConnect() throws Exception {
        ServerSocket slow = listen();
        List<InetSocketAddress> addresses = List.of(fillBacklog(slow), address(listen()));
        long start = System.nanoTime();
        Transport connected = dialer(60_000).tryAll(addresses, (transport, attempt) -> {
            attempts.add(transport);
            if (attempts.size() == 1) {
                slow.accept().close();
                throw new IOException("injected by the test");
            }
            return transport;
        });
        assertEquals(address(slow), connected.remoteAddress());
        assertTrue(millisSince(start) < 20_000);
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void dividesAShortTimeoutEqually() throws Exception {
        List<InetSocketAddress> addresses = List.of(withFullBacklog(), address(listen()), address(listen()));
        long start = System.nanoTime();
        dialer(15_000).tryAll(addresses, (transport, attempt) -> attempts.add(transport));
        assertTrue(millisSince(start) > 4000);
    }

    private static long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    @Test
    @Tag("slow")
    void skipsAnAddressThatHangsInTheTlsHandshake() throws Exception {
        ServerSocket second = listen();
        Dialer dialer = new Dialer(BROKER, SSLContext.getDefault(), Deadline.in(Duration.ofMillis(WAIT_MS)));
        List<InetSocketAddress> addresses = List.of(address(listen()), refusing(), address(second));
        assertThrows(SocketTimeoutException.class, () -> dialer.tryAll(addresses, (transport, attempt) -> transport));
        int handshakeRecord = 22;
        assertEquals(handshakeRecord, firstByte(second));
    }

    @Test
    void givesUnusedTimeToASlowAddress() throws Exception {
        dialer(WAIT_MS).tryAll(List.of(address(listen()), refusing()), (transport, attempt) -> {
            attempts.add(transport);
            if (attempts.size() == 1) {
                throw attempt.isOver(BROKER, "the test");
            }
            return transport;
        });
        assertEquals(2, attempts.size());
    }

    @Test
    void reportsTheMostSpecificFailureAndClosesTheTransport() throws Exception {
        ServerSocket server = listen();
        IOException cause = new SSLException("bad certificate");
        assertSame(cause, failure(List.of(refusing(), address(server), refusing()), cause));
        assertEquals(2, cause.getSuppressed().length);
        assertEquals(-1, firstByte(server));
    }

    @Test
    void doesNotRepeatAFailedAuthentication() throws Exception {
        assertInstanceOf(
                SaslException.class,
                failure(List.of(address(listen()), address(listen())), new SaslException("rejected")));
        assertEquals(1, attempts.size());
    }

    @Test
    void boundsTheDnsLookup() {
        CompletableFuture<InetAddress[]> lookup = new CompletableFuture<>();
        assertThrows(
                SocketTimeoutException.class,
                () -> dialer(100).resolve(() -> lookup.get(WAIT_MS, TimeUnit.MILLISECONDS)));
        lookup.cancel(false);
    }

    @Test
    void longTimeoutsDoNotOverflow() throws Exception {
        Duration longest = Duration.ofSeconds(Long.MAX_VALUE);
        assertEquals(Integer.MAX_VALUE, Deadline.in(longest).share(2).millisLeft(BROKER, "the test"));
        assertEquals(Long.MAX_VALUE + " s", Deadline.seconds(longest));
    }

    private IOException failure(List<InetSocketAddress> addresses, IOException cause) {
        return assertThrows(
                IOException.class,
                () -> dialer(WAIT_MS).tryAll(addresses, (transport, attempt) -> {
                    attempts.add(transport);
                    throw cause;
                }));
    }

    private static Dialer dialer(int timeoutMs) {
        return new Dialer(BROKER, null, Deadline.in(Duration.ofMillis(timeoutMs)));
    }

    private ServerSocket listen() throws IOException {
        ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress());
        sockets.add(server);
        server.setSoTimeout(WAIT_MS);
        return server;
    }

    /** Returns a port that is bound but does not listen. */
    private InetSocketAddress refusing() throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return (InetSocketAddress) socket.getLocalSocketAddress();
    }

    private InetSocketAddress withFullBacklog() throws IOException {
        return fillBacklog(listen());
    }

    /** Makes a port drop connection attempts on Linux. Other systems may refuse them. */
    private InetSocketAddress fillBacklog(ServerSocket server) {
        InetSocketAddress address = address(server);
        for (int i = 0; i < 20; i++) {
            Socket socket = new Socket();
            sockets.add(socket);
            try {
                socket.connect(address, 200);
            } catch (IOException full) {
                return address;
            }
        }
        throw new AssertionError("the accept backlog did not fill up");
    }

    private static InetSocketAddress address(ServerSocket server) {
        return (InetSocketAddress) server.getLocalSocketAddress();
    }

    private static int firstByte(ServerSocket server) throws IOException {
        try (Socket socket = server.accept()) {
            socket.setSoTimeout(WAIT_MS);
            return socket.getInputStream().read();
        }
    }
}
