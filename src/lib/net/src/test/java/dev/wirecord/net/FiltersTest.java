package dev.wirecord.net;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.rule.RequestContext;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.record.RecordBatchBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Filters on the builders of server, proxy and mock. */
class FiltersTest {
    private static final Filter PASS = (request, context, next) -> next.send(request);

    enum Kind {
        SERVER,
        PROXY,
        MOCK
    }

    private final MockBroker upstream = MockBroker.start();
    private final List<Integer> handled = new CopyOnWriteArrayList<>();
    private final Random random = new Random(35);

    @AfterEach
    void close() {
        upstream.close();
    }

    private ScriptedBroker start(Kind kind, Filter first, Filter second) {
        return start(kind, Duration.ofSeconds(30), first, second);
    }

    /** Starts a broker that notes the generation of each Heartbeat, and returns it as the throttle time. */
    private ScriptedBroker start(Kind kind, Duration timeout, Filter first, Filter second) {
        ScriptedBroker broker = switch (kind) {
            case SERVER ->
                KafkaServer.builder()
                        .filter(first)
                        .filter(second)
                        .filterTimeout(timeout)
                        .start();
            case MOCK ->
                MockBroker.builder()
                        .filter(first)
                        .filter(second)
                        .filterTimeout(timeout)
                        .start();
            case PROXY ->
                KafkaProxy.builder(upstream.address())
                        .filter(first)
                        .filter(second)
                        .filterTimeout(timeout)
                        .start();
        };
        (kind == Kind.PROXY ? upstream : broker).on(HeartbeatRequest.class).answer(request -> {
            handled.add(request.generationId());
            return new HeartbeatResponseBuilder()
                    .throttleTimeMs(request.generationId())
                    .build();
        });
        return broker;
    }

    private static HeartbeatRequest heartbeat(int generation) {
        return new HeartbeatRequestBuilder().generationId(generation).build();
    }

    /** Completes at once, or a little later on another thread. */
    private CompletableFuture<Void> jitter() {
        int micros = random.nextInt(1000) - 300;
        return micros < 0
                ? completedFuture(null)
                : CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(micros, MICROSECONDS));
    }

    @ParameterizedTest
    @EnumSource
    void asynchronousFiltersKeepTheOrderOfRequestsAndResponses(Kind kind) throws Exception {
        Filter slow = (request, context, next) ->
                jitter().thenCompose(done -> next.send(request)).thenCombine(jitter(), (response, done) -> response);
        // Every third request gets its response here, and every fifth waits for a request of the filter's own.
        Filter busy = Filter.of(HeartbeatRequest.class, (request, context, next) -> {
            int id = request.generationId();
            if (id % 3 == 0) {
                return completedFuture(
                        new HeartbeatResponseBuilder().throttleTimeMs(id).build());
            }
            return next.apply(request)
                    .thenCompose(response -> id % 5 == 0
                            ? context.send(heartbeat(-id), 4).thenApply(own -> {
                                assertEquals(-id, own.throttleTimeMs());
                                return response;
                            })
                            : completedFuture(response));
        });
        try (ScriptedBroker broker = start(kind, slow, busy);
                RawClient client = new RawClient(broker.address())) {
            IntStream.rangeClosed(1, 300).forEach(id -> client.add(4, heartbeat(id)));
            client.send();

            for (int id = 1; id <= 300; id++) {
                assertEquals(id, client.read(4, HeartbeatResponse.class).throttleTimeMs());
            }
            assertEquals(
                    IntStream.rangeClosed(1, 300)
                            .filter(id -> id % 3 != 0)
                            .boxed()
                            .toList(),
                    handled.stream().filter(id -> id > 0).toList());
            assertEquals(40, handled.stream().filter(id -> id < 0).count());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aTimeoutFailsOneRequestAndTheConnectionGoesOn(Kind kind) throws Exception {
        Filter stuck = Filter.of(
                HeartbeatRequest.class,
                (request, context, next) ->
                        request.generationId() == 1 ? new CompletableFuture<>() : next.apply(request));
        try (ScriptedBroker broker = start(kind, Duration.ofSeconds(5), PASS, stuck);
                RawClient client = new RawClient(broker.address())) {
            client.add(4, heartbeat(1)).add(4, heartbeat(2)).send();

            assertEquals(
                    KafkaError.REQUEST_TIMED_OUT.code(),
                    client.read(4, HeartbeatResponse.class).errorCode());
            assertEquals(2, client.read(4, HeartbeatResponse.class).throttleTimeMs());
            assertEquals(List.of(2), handled);
        }
    }

    @ParameterizedTest
    @EnumSource
    void responsesThatFiltersHoldStopTheReading(Kind kind) throws Exception {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        AtomicInteger held = new AtomicInteger();
        AtomicInteger mostHeld = new AtomicInteger();
        Filter holding = (request, context, next) -> {
            mostHeld.accumulateAndGet(held.incrementAndGet(), Math::max);
            return next.send(request).thenCombine(gate, (response, open) -> {
                held.decrementAndGet();
                return response;
            });
        };
        try (ScriptedBroker broker = start(kind, holding, PASS);
                RawClient client = new RawClient(broker.address())) {
            client.repeat(200, 4, heartbeat(1)).send();

            Await.until("16 requests are handled", () -> handled.size() >= 16);
            gate.complete(null);
            for (int id = 1; id <= 200; id++) {
                assertEquals(id, client.readCorrelationId());
            }
            assertEquals(16, mostHeld.get());
        }
    }

    @Test
    void aProxyHoldsOneResponseThatCanBeLarge() throws Exception {
        AtomicInteger held = new AtomicInteger();
        AtomicInteger mostHeld = new AtomicInteger();
        Filter holding = (request, context, next) -> {
            mostHeld.accumulateAndGet(held.incrementAndGet(), Math::max);
            // The response to its own request comes after those of all requests that have been forwarded.
            return next.send(request)
                    .thenCompose(response -> context.send(heartbeat(1), 4).thenApply(own -> response))
                    .whenComplete((response, error) -> held.decrementAndGet());
        };
        try (ScriptedBroker proxy = start(Kind.PROXY, holding, PASS);
                RawClient client = new RawClient(proxy.address())) {
            client.repeat(50, 12, new MetadataRequestBuilder().build()).send();

            for (int id = 1; id <= 50; id++) {
                assertEquals(id, client.readCorrelationId());
            }
            assertEquals(1, mostHeld.get());
        }
    }

    @ParameterizedTest
    @EnumSource
    void unknownAndMalformedRequestsCloseTheConnectionAfterEarlierResponses(Kind kind) throws Exception {
        byte[] valid = RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.HEARTBEAT, 0, 2, "c"), heartbeat(2));
        byte[] unknownApi = valid.clone();
        unknownApi[4] = 3;
        byte[] unknownVersion = valid.clone();
        unknownVersion[7] = 30;
        byte[] malformed = valid.clone();
        malformed[15] = 100;
        Filter typed = Filter.of(HeartbeatRequest.class, (request, context, next) -> next.apply(request));
        try (ScriptedBroker broker = start(kind, PASS, typed)) {
            for (byte[] frame : List.of(unknownApi, unknownVersion, malformed)) {
                try (RawClient client = new RawClient(broker.address())) {
                    client.add(4, heartbeat(1)).add(frame).add(4, heartbeat(3)).send();

                    assertEquals(List.of(1), client.readUntilClosed());
                }
            }
            assertEquals(List.of(1, 1, 1), handled);
            assertEquals(kind == Kind.PROXY ? 3 : 0, upstream.exchanges().all().size());
        }
    }

    @ParameterizedTest
    @EnumSource
    void rulesSeeWhatLeavesTheFiltersAndCannotLeakAFragment(Kind kind) throws Exception {
        Filter changing = Filter.of(
                HeartbeatRequest.class, (request, context, next) -> next.apply(heartbeat(request.generationId() + 10)));
        try (ScriptedBroker broker = start(kind, changing, PASS);
                RawClient client = new RawClient(broker.address())) {
            broker.on(HeartbeatRequest.class)
                    .where(request -> request.generationId() == 12)
                    .disconnect(Moment.INSIDE_ANSWER);

            client.add(4, heartbeat(1))
                    .add(4, heartbeat(2))
                    .add(4, heartbeat(3))
                    .send();

            assertEquals(11, client.read(4, HeartbeatResponse.class).throttleTimeMs());
            assertEquals(-1, client.socket().getInputStream().read());
            assertEquals(List.of(11, 12), handled);
            assertEquals(
                    1,
                    broker.exchanges()
                            .of(HeartbeatRequest.class)
                            .get(0)
                            .request()
                            .generationId());
        }
    }

    @Test
    void acksZeroPassesSlowFiltersAfterTheClientHasClosed() throws Exception {
        upstream.topic("a.orders").create(1);
        Filter slow = (request, context, next) -> jitter().thenCompose(done -> next.send(request));
        Filter prefix = (request, context, next) -> next.send(request.rename((type, name) -> "a." + name));
        List<String> values = IntStream.range(0, 50).mapToObj(i -> "v" + i).toList();
        try (ScriptedBroker proxy = start(Kind.PROXY, slow, prefix)) {
            try (RawClient client = new RawClient(proxy.address())) {
                values.forEach(value -> client.add(12, produce(value, 0)));
                client.send();
            }

            assertEquals(
                    values,
                    upstream.topic("a.orders").await(50, MockRequests.TIMEOUT).stream()
                            .map(MockRecord::value)
                            .toList());
        }
    }

    @Test
    void aFilterMayRaiseAcksWithoutTheClientGettingAResponse() throws Exception {
        upstream.topic("orders").create(1);
        Filter acksAll = Filter.of(
                ProduceRequest.class,
                (request, context, next) -> next.apply(
                        ProduceRequestBuilder.from(request).acks((short) -1).build()));
        try (ScriptedBroker proxy = start(Kind.PROXY, acksAll, PASS);
                RawClient client = new RawClient(proxy.address())) {
            client.add(12, produce("v", 0)).add(4, heartbeat(1)).send();

            assertEquals(2, client.readCorrelationId());
            assertEquals(
                    -1,
                    upstream.exchanges()
                            .of(ProduceRequest.class)
                            .get(0)
                            .request()
                            .acks());
        }
    }

    private static ProduceRequest produce(String value, int acks) {
        return MockRequests.produce("orders", new RecordBatchBuilder(), value)
                .acks((short) acks)
                .build();
    }

    @Test
    void theContextHasPrincipalCertificateAndBroker(@TempDir Path directory) throws Exception {
        SSLContext tls = TestCertificate.create(directory).identity();
        List<RequestContext> seen = new CopyOnWriteArrayList<>();
        Filter slow = (request, context, next) -> jitter().thenCompose(done -> next.send(request));
        Filter noting = Filter.of(MetadataRequest.class, (request, context, next) -> {
            seen.add(context);
            return next.apply(request);
        });
        try (MockBroker mock = MockBroker.builder()
                        .tls(tls)
                        .requireClientCertificates()
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .filter(slow)
                        .filter(noting)
                        .start();
                KafkaConnection client = KafkaConnection.to(mock.address())
                        .tls(tls)
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
            client.send(new MetadataRequestBuilder().build()).get();

            RequestContext context = seen.get(0);
            assertEquals(Optional.of("alice"), context.principal());
            assertEquals(1, context.brokerId().orElseThrow());
            assertEquals(
                    "CN=broker",
                    context.clientCertificate()
                            .orElseThrow()
                            .getSubjectX500Principal()
                            .getName());
            assertTrue(context.remoteAddress().getAddress().isLoopbackAddress());
        }
    }

    @Test
    void saslPassesThroughAProxyWithFilters() throws Exception {
        try (MockBroker mock = MockBroker.builder()
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .start();
                KafkaProxy proxy = KafkaProxy.builder(mock.address())
                        .filter(Filter.authorize((type, name, context) -> KafkaError.NONE))
                        .start();
                KafkaConnection client = KafkaConnection.to(proxy.address())
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
            assertEquals(
                    1,
                    client.send(new MetadataRequestBuilder().build())
                            .get()
                            .brokers()
                            .size());
        }
    }
}
