package dev.wirecord.netty;

import static dev.wirecord.netty.KafkaFrames.PRODUCE_VERSION;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceResponse;
import dev.wirecord.net.KafkaProxy;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.RecordMapper;
import dev.wirecord.net.filter.RecordRejectedException;
import dev.wirecord.net.filter.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Checks how a producer learns that its request has ended the connection, for every host, acks setting and transport. */
@Tag("slow")
class ProducerClosingTest extends KafkaApiFixture {

    private static final String TOPIC = "orders";

    // Each is the correlation id of a request, and the size of its record's value.
    private static final int VALID = 1000;
    private static final int REJECTED = 1001;
    private static final int FATAL = 1002;

    private enum Setup {
        NETTY_GATEWAY,
        NETTY_SERVICE,
        SERVER,
        PROXY
    }

    private record Row(Setup setup, int acks, boolean reads, boolean tls) {

        boolean awaitsProducer() {
            return acks != 0 && (setup == Setup.NETTY_GATEWAY || setup == Setup.NETTY_SERVICE);
        }

        boolean reachesCloseTimeout() {
            return awaitsProducer() && !reads;
        }
    }

    private static Stream<Row> table() {
        List<Row> rows = new ArrayList<>();
        for (Setup setup : Setup.values()) {
            for (int acks : List.of(0, 1, -1)) {
                for (boolean reads : List.of(true, false)) {
                    rows.add(new Row(setup, acks, reads, /* tls= */ false));
                    rows.add(new Row(setup, acks, reads, /* tls= */ true));
                }
            }
        }
        return rows.stream();
    }

    @TestFactory
    List<DynamicTest> theProducerNoticesBeforeTheCloseTimeout() {
        return checkAll(table().filter(row -> !row.reachesCloseTimeout()).toList(), 4);
    }

    @TestFactory
    List<DynamicTest> unreadResponsesAreProtectedUntilTheCloseTimeout() {
        List<Row> rows = table().filter(Row::reachesCloseTimeout).toList();
        return checkAll(rows, rows.size());
    }

    /** Runs rows concurrently, because they spend most of their time waiting. */
    private List<DynamicTest> checkAll(List<Row> rows, int parallelism) {
        ExecutorService clients = Executors.newFixedThreadPool(parallelism);
        List<DynamicTest> tests = new ArrayList<>();
        for (Row row : rows) {
            Future<Row> result = clients.submit(() -> {
                check(row);
                return row;
            });
            tests.add(dynamicTest(row.toString(), () -> result.get(2, MINUTES)));
        }
        clients.shutdown();
        return tests;
    }

    private void check(Row row) throws Exception {
        try (Target target = new Target(row)) {
            try (Socket plain = connect(target.address)) {
                Socket client = secure(plain, row);
                produce(client, row, VALID);
                await("the first record", () -> target.stored() == 1);
                long startNanos = System.nanoTime();
                produce(client, row, REJECTED);
                if (row.acks() != 0) {
                    // A rejection with a response leaves the connection open.
                    produce(client, row, FATAL);
                }
                if (row.reads()) {
                    assertResponsesThenEnd(client, row);
                } else {
                    assertWriteFails(client, row, startNanos);
                }
            }
            int before = target.stored();
            try (Socket plain = connect(target.address)) {
                produce(secure(plain, row), row, VALID);
                await("a record on a new connection", () -> target.stored() > before);
            }
        }
    }

    private static void assertResponsesThenEnd(Socket client, Row row) throws IOException {
        if (row.awaitsProducer()) {
            // A closed socket would respond to these with a reset.
            for (int i = 0; i < 1000; i++) {
                produce(client, row, VALID);
            }
        }
        if (row.acks() != 0) {
            for (KafkaError expected : List.of(KafkaError.NONE, KafkaError.INVALID_RECORD)) {
                var response = (ProduceResponse)
                        receive(client, ApiKeys.PRODUCE, PRODUCE_VERSION).body();
                assertEquals(
                        expected.code(),
                        response.responses().get(0).partitionResponses().get(0).errorCode());
            }
        }
        assertEquals(-1, client.getInputStream().read());
    }

    private static void assertWriteFails(Socket client, Row row, long startNanos) {
        int earliest = row.reachesCloseTimeout() ? FilterSession.CLOSE_TIMEOUT_SECONDS : 0;
        int latest = earliest + FilterSession.CLOSE_TIMEOUT_SECONDS / 2;
        assertThrows(
                IOException.class,
                () -> produceUntil(client, row, startNanos, latest),
                "records are discarded without an error");
        assertTrue(secondsSince(startNanos) >= earliest, "the connection was reset before the close timeout");
    }

    private static void produceUntil(Socket client, Row row, long startNanos, int seconds)
            throws IOException, InterruptedException {
        while (secondsSince(startNanos) < seconds) {
            Thread.sleep(20);
            produce(client, row, VALID);
        }
    }

    private static long secondsSince(long startNanos) {
        return NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    }

    private static Socket secure(Socket plain, Row row) throws IOException {
        plain.setTcpNoDelay(true);
        return row.tls() ? TestTls.client(plain, "TLSv1.3") : plain;
    }

    private static void produce(Socket client, Row row, int kind) throws IOException {
        client.getOutputStream().write(KafkaFrames.produce(kind, row.acks(), TOPIC, kind));
    }

    /** The host of a row. A gateway stores records in a mock broker, and a service only counts them. */
    private final class Target implements AutoCloseable {

        private final MockBroker broker = MockBroker.start();
        private final AtomicInteger served = new AtomicInteger();
        private final List<Filter> filters = new ArrayList<>();
        private final InetSocketAddress address;
        private Runnable stop = () -> {};

        Target(Row row) {
            broker.topic(TOPIC).create(1);
            filters.add((request, context, next) ->
                    request.correlationId() == FATAL ? completedFuture(Response.disconnect()) : next.send(request));
            RecordMapper validator = (topic, record, context) -> {
                if (record.value().remaining() == REJECTED) {
                    throw new RecordRejectedException("invalid value");
                }
                return record;
            };
            filters.add(Filter.records(TOPIC::equals, validator, RecordMapper.unchanged()));
            if (row.setup() == Setup.NETTY_SERVICE || row.setup() == Setup.SERVER) {
                filters.add(Filter.serve(ProduceRequest.class, 3, PRODUCE_VERSION, (request, context) -> {
                    served.incrementAndGet();
                    return completedFuture(result(KafkaError.NONE));
                }));
            }
            address = switch (row.setup()) {
                case NETTY_GATEWAY, NETTY_SERVICE -> startNetty(row);
                case SERVER -> startServer(row);
                case PROXY -> startProxy(row);
            };
        }

        private InetSocketAddress startNetty(Row row) {
            FilterChain chain = FilterChain.of(filters);
            return listen(client -> {
                if (row.tls()) {
                    client.pipeline().addLast(TestTls.handler(false));
                }
                client.pipeline()
                        .addLast(
                                new KafkaFrameDecoder(),
                                KafkaFilterHandler.builder(chain).build());
                if (row.setup() == Setup.NETTY_GATEWAY) {
                    client.pipeline().addLast(new KafkaRelay(socketAddress(broker.address())));
                }
            });
        }

        private InetSocketAddress startServer(Row row) {
            var builder = KafkaServer.service();
            filters.forEach(builder::filter);
            KafkaServer server = (row.tls() ? builder.tls(TestTls.CONTEXT) : builder).start();
            stop = server::close;
            return socketAddress(server.address());
        }

        private InetSocketAddress startProxy(Row row) {
            var builder = KafkaProxy.builder(broker.address());
            filters.forEach(builder::filter);
            KafkaProxy proxy = (row.tls() ? builder.tls(TestTls.CONTEXT) : builder).start();
            stop = proxy::close;
            return socketAddress(proxy.address());
        }

        int stored() {
            return served.get() + broker.topic(TOPIC).records().size();
        }

        @Override
        public void close() {
            stop.run();
            broker.close();
        }
    }
}
