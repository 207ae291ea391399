package dev.wirecord.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.internal.Daemons;
import dev.wirecord.net.internal.TimeoutThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operation that cannot start a thread releases its other threads, its ports and its connection. */
class ThreadLimitTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** A connection starts threads for the DNS lookup, for writing, for reading and for the request timeout. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aFailedOpenLeavesNoThread(int limit) throws Exception {
        try (KafkaServer server = KafkaServer.start()) {
            assertFails(limit, () -> KafkaConnection.open(server.address()).close());

            Await.until(
                    "the end of the client's threads",
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().endsWith(" " + server.address())));
        }
    }

    @Test
    void aServerReleasesItsPort() {
        assertRestarts(
                0, address -> KafkaServer.builder().address(address).start().close());
    }

    @Test
    void aMockReleasesThePortsOfAllBrokers() {
        assertRestarts(
                1,
                address ->
                        MockBroker.builder().brokers(2).address(address).start().close());
    }

    @Test
    void aProxyReleasesItsPortIfTheDiscoveryCannotStart() {
        try (MockBroker kafka = MockBroker.start()) {
            assertRestarts(
                    1,
                    address -> KafkaProxy.builder(kafka.address())
                            .address(address)
                            .start()
                            .close());
        }
    }

    @Test
    void aProxyClosesAConnectionWhoseRequestCannotBeForwarded() throws Exception {
        CompletableFuture<Runnable> forward = new CompletableFuture<>();
        Filter asynchronous = (request, context, next) -> {
            CompletableFuture<Boolean> allowed = new CompletableFuture<>();
            var response = allowed.thenCompose(now -> next.send(request));
            forward.complete(() -> allowed.complete(true));
            return response;
        };
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy proxy =
                        KafkaProxy.builder(kafka.address()).filter(asynchronous).start();
                // Without an earlier request, the proxy has no idle thread.
                KafkaConnection client = KafkaConnection.to(proxy.address())
                        .versions(List.of(new ApiVersionRange(ApiKeys.HEARTBEAT, 4, 4)))
                        .requestTimeout(Duration.ofMinutes(5))
                        .open()) {
            var response = client.send(HeartbeatRequest.builder().build());

            withThreadLimit(0, forward.get(60, SECONDS));

            var failure = assertThrows(ExecutionException.class, () -> response.get(60, SECONDS));
            assertInstanceOf(IOException.class, failure.getCause());
            assertTrue(proxy.closeGracefully(Duration.ofSeconds(60)));
            assertEquals(List.of(), kafka.exchanges().of(HeartbeatRequest.class));
        }
    }

    @Test
    void aGracefulCloseNeedsNoNewThread() throws Exception {
        try (KafkaServer server = KafkaServer.start()) {
            // The closed port frees one thread, which the first connection may use.
            List<KafkaConnection> clients = Stream.generate(() -> KafkaConnection.open(server.address()))
                    .limit(8)
                    .toList();
            try {
                withThreadLimit(0, () -> assertTrue(server.closeGracefully(Duration.ofSeconds(60))));
            } finally {
                clients.forEach(KafkaConnection::close);
            }
        }
    }

    @Test
    void aTimeoutCompletesOnTheCallingThreadAtTheLimit() throws Exception {
        CompletableFuture<Thread> pooled = new CompletableFuture<>();
        TimeoutThreads.execute(() -> pooled.complete(Thread.currentThread()));
        Thread worker = pooled.get(60, SECONDS);
        assertTrue(worker.isDaemon());
        Await.until(
                "the end of the idle threads",
                () -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals(worker.getName())));
        CompletableFuture<Thread> direct = new CompletableFuture<>();

        withThreadLimit(0, () -> TimeoutThreads.execute(() -> direct.complete(Thread.currentThread())));

        assertSame(Thread.currentThread(), direct.get(60, SECONDS));
    }

    private static void assertRestarts(int limit, Consumer<InetSocketAddress> startAndClose) {
        InetSocketAddress address = new InetSocketAddress(LOOPBACK, FreePorts.firstOfFour());
        assertFails(limit, () -> startAndClose.accept(address));

        assertDoesNotThrow(() -> startAndClose.accept(address));
    }

    private static void assertFails(int limit, Runnable action) {
        withThreadLimit(limit, () -> assertThrows(OutOfMemoryError.class, action::run));
    }

    private static void withThreadLimit(int limit, Runnable action) {
        AtomicInteger remaining = new AtomicInteger(limit);
        Daemons.BEFORE_CREATION.set(() -> {
            if (remaining.decrementAndGet() < 0) {
                throw new OutOfMemoryError("injected thread limit");
            }
        });
        try {
            action.run();
        } catch (OutOfMemoryError e) {
            // JUnit would abort all tests.
            throw new AssertionError(e);
        } finally {
            Daemons.BEFORE_CREATION.remove();
        }
    }
}
