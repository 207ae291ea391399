package dev.wirecord.net;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.ClientConnection;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterCall;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.FilterConnection;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import dev.wirecord.net.filter.Response;
import dev.wirecord.net.rule.RequestContext;
import dev.wirecord.support.Page;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PerConnectionFilterTest {
    private static final int METADATA = 12;
    private static final MetadataRequest REQUEST = new MetadataRequestBuilder().build();

    private final List<String> events = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterConnectionDoesNotInheritTheLogin(boolean onProxy) throws Exception {
        AtomicInteger connections = new AtomicInteger();
        Filter login = Filter.perConnection(connection -> {
            int number = connections.incrementAndGet();
            connection.onClose(() -> events.add("closed " + number));
            return (request, context, next) -> {
                if (request.apiKey() == ApiKeys.HEARTBEAT) {
                    connection.setPrincipal(((HeartbeatRequest) request.body()).memberId());
                }
                return next.send(request);
            };
        });
        Filter observer = (request, context, next) -> {
            events.add(request.apiKey() + " " + context.principal().orElse("nobody"));
            return next.send(request);
        };
        try (MockBroker kafka = onProxy
                        ? MockBroker.start()
                        : MockBroker.builder().filter(login).filter(observer).start();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .filter(login)
                        .filter(observer)
                        .start()) {
            (onProxy ? proxy : kafka)
                    .on(MetadataRequest.class)
                    .whereWithContext((request, context) ->
                            !events.add("rule " + context.principal().orElse("nobody")))
                    .fail(KafkaError.UNKNOWN_SERVER_ERROR);
            String address = onProxy ? proxy.address() : kafka.address();
            try (RawClient client = new RawClient(address)) {
                client.add(
                                4,
                                new HeartbeatRequestBuilder()
                                        .groupId("g")
                                        .memberId("alice")
                                        .build())
                        .add(METADATA, REQUEST)
                        .send();
                assertEquals(List.of(1, 2), List.of(client.readCorrelationId(), client.readCorrelationId()));
            }
            Await.until("the first close callback", () -> events.contains("closed 1"));
            try (RawClient client = new RawClient(address)) {
                assertEquals(1, client.add(METADATA, REQUEST).send().readCorrelationId());
                client.socket().setSoLinger(true, 0);
            }
            Await.until("the close callback after a reset", () -> events.contains("closed 2"));
        }
        assertEquals(
                List.of("12 alice", "3 alice", "rule alice", "closed 1", "3 nobody", "rule nobody", "closed 2"),
                events);
    }

    @Test
    void stateBelongsToTheConnectionAndNotToItsAddress() {
        Filter counting = Filter.perConnection(connection -> {
            AtomicInteger requests = new AtomicInteger();
            return (request, context, next) -> {
                events.add("request " + requests.incrementAndGet());
                return next.send(request);
            };
        });
        // Wrapped, as a filter that chooses among others would.
        FilterChain chain = FilterChain.of((request, context, next) ->
                request.expectsResponse() ? counting.filter(request, context, next) : next.send(request));
        try (FilterConnection first = connect(chain);
                FilterConnection second = connect(chain)) {
            List.of(first, first, second, first).forEach(PerConnectionFilterTest::call);
        }
        assertEquals(List.of("request 1", "request 2", "request 1", "request 3"), events);
    }

    @Test
    void theManualsFilterCountsConnectionsAndSetsThePrincipal() {
        AtomicInteger open = new AtomicInteger();
        // tag::manual[]
        Filter login = Filter.perConnection(connection -> {
            open.incrementAndGet();
            connection.onClose(open::decrementAndGet);
            return (request, context, next) -> {
                connection.setPrincipal(userOf(context));
                return next.send(request);
            };
        });
        // end::manual[]
        try (FilterConnection connection = connect(FilterChain.of(login))) {
            call(connection);
            call(connection);
            assertEquals(1, open.get());
            assertEquals(Optional.of("user at client"), connection.principal());
        }
        assertEquals(0, open.get());
        Page.read("reference/filters.md").assertShowsExamplesOf(PerConnectionFilterTest.class);
    }

    private static String userOf(RequestContext context) {
        return "user at " + context.remoteAddress().getHostString();
    }

    @Test
    void everyCloseCallbackRunsOnce() {
        CompletableFuture<ClientConnection> client = new CompletableFuture<>();
        FilterConnection connection = connect(FilterChain.of(Filter.perConnection(each -> {
            client.complete(each);
            each.onClose(() -> {
                throw new IllegalStateException("expected by the test");
            });
            each.onClose(() -> events.add("second"));
            return (request, context, next) -> next.send(request);
        })));
        call(connection);
        try (CapturedLog log = new CapturedLog()) {
            connection.close();
            connection.close();
            assertEquals(1, log.containing("close callback failed").size());
        }
        client.join().onClose(() -> events.add("late"));
        assertEquals(List.of("second", "late"), events);
    }

    @Test
    void aFailedFactoryForwardsNothing() {
        try (FilterConnection connection = connect(FilterChain.of(
                Filter.perConnection(each -> {
                    throw new IllegalStateException("expected by the test");
                }),
                (request, context, next) -> {
                    events.add("forwarded");
                    return next.send(request);
                }))) {
            assertEquals(Outcome.FAILED, call(connection).outcome());
        }
        assertEquals(List.of(), events);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastResponseIsSentAndPipelinedRequestsAreNotHandled(boolean isAsynchronous) throws Exception {
        Filter replacing = Filter.of(
                HeartbeatRequest.class,
                (request, context, next) -> next.apply(request)
                        .thenApply(response -> HeartbeatResponseBuilder.from(response)
                                .throttleTimeMs(7)
                                .build()));
        Filter refusing = (request, context, next) -> {
            events.add("request " + request.correlationId());
            if (request.apiKey() != ApiKeys.HEARTBEAT) {
                return next.send(request);
            }
            Response last =
                    request.respond(new HeartbeatResponseBuilder().build()).thenDisconnect();
            return isAsynchronous ? CompletableFuture.supplyAsync(() -> last) : completedFuture(last);
        };
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy proxy = KafkaProxy.builder(kafka.address())
                        .filter(replacing)
                        .filter(refusing)
                        .start();
                RawClient client = new RawClient(proxy.address())) {
            client.add(METADATA, REQUEST)
                    .add(4, new HeartbeatRequestBuilder().build())
                    .add(METADATA, REQUEST)
                    .send();

            assertEquals(1, client.readCorrelationId());
            assertEquals(7, client.read(4, HeartbeatResponse.class).throttleTimeMs());
            assertEquals(List.of(), client.readUntilClosed());
        }
        assertEquals(List.of("request 1", "request 2"), events);
    }

    private static FilterConnection connect(FilterChain chain) {
        return chain.connect(InetSocketAddress.createUnresolved("client", 50_000));
    }

    private static FilterCall call(FilterConnection connection) {
        byte[] frame = RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.METADATA, METADATA, 1, "c"), REQUEST);
        return connection.handle(
                ByteBuffer.wrap(frame),
                request -> completedFuture(request.respond(new MetadataResponseBuilder().build())));
    }
}
