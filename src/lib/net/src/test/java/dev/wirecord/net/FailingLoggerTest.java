package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A logger that throws loses its messages, and changes nothing else. */
class FailingLoggerTest {

    private static final ApiVersionsRequest API_VERSIONS =
            ApiVersionsRequest.builder().build();

    private final Logger logger = Logger.getLogger("dev.wirecord.net");
    private final AtomicInteger failedCalls = new AtomicInteger();

    static Stream<Throwable> failures() {
        return Stream.of(
                // The JDK's logger throws this once it has failed to open its time zone file.
                new NoClassDefFoundError("Could not initialize class sun.util.calendar.ZoneInfoFile"),
                new IllegalStateException("the appender is closed"),
                new IOException("a checked exception, as from a logger in Kotlin"));
    }

    @AfterEach
    void restoreLogger() {
        Stream.of(logger.getHandlers()).filter(FailingHandler.class::isInstance).forEach(logger::removeHandler);
    }

    @ParameterizedTest
    @MethodSource("failures")
    void idleClientsAreStillClosed(Throwable failure) throws Exception {
        failWith(failure);
        Duration timeout = Duration.ofMillis(1);
        try (KafkaServer server = KafkaServer.builder().idleTimeout(timeout).start();
                KafkaServer upstream = KafkaServer.start();
                KafkaProxy proxy = KafkaProxy.builder(upstream.address())
                        .idleTimeout(timeout)
                        .start()) {
            // The second client of each port shows that its accept loop has survived the first.
            for (String address : List.of(server.address(), server.address(), proxy.address(), proxy.address())) {
                try (RawClient idle = new RawClient(address)) {
                    assertEquals(List.of(), idle.readUntilClosed());
                }
            }
            awaitFailures(4);
        }
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theServerStillAcceptsAfterItHasRejectedAConnection(Throwable failure) throws Exception {
        failWith(failure);
        try (KafkaServer server = KafkaServer.builder().maxConnections(1).start()) {
            try (RawClient first = new RawClient(server.address());
                    RawClient second = new RawClient(server.address())) {
                assertEquals(List.of(), second.readUntilClosed());
                assertEquals(1, first.add(0, API_VERSIONS).send().readCorrelationId());
            }
            awaitFailures(1);

            Await.until("a free connection", () -> {
                try (RawClient third = new RawClient(server.address())) {
                    return third.add(0, API_VERSIONS).send().read().isPresent();
                }
            });
        }
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aFailedHandlerStillGetsAnErrorResponse(Throwable failure) throws Exception {
        failWith(failure);
        Filter broken = Filter.serve(HeartbeatRequest.class, (request, context) -> {
            throw new IllegalStateException("the handler failed");
        });
        try (KafkaServer server = KafkaServer.service().filter(broken).start();
                RawClient client = new RawClient(server.address())) {
            client.add(0, HeartbeatRequest.builder().build()).send();

            assertEquals(
                    KafkaError.UNKNOWN_SERVER_ERROR.code(),
                    client.read(0, HeartbeatResponse.class).errorCode());
            awaitFailures(1);
        }
    }

    private void failWith(Throwable failure) {
        logger.addHandler(new FailingHandler(failure, failedCalls));
    }

    private void awaitFailures(int count) throws Exception {
        Await.until(count + " failures of the logger", () -> failedCalls.get() >= count);
    }

    private static final class FailingHandler extends Handler {
        private final Throwable failure;
        private final AtomicInteger calls;

        FailingHandler(Throwable failure, AtomicInteger calls) {
            this.failure = failure;
            this.calls = calls;
        }

        @Override
        public void publish(LogRecord record) {
            calls.incrementAndGet();
            FailingHandler.<RuntimeException>throwUnchecked(failure);
        }

        @SuppressWarnings("unchecked") // the cast is erased, so a checked exception passes too
        private static <T extends Throwable> void throwUnchecked(Throwable failure) throws T {
            throw (T) failure;
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
