package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.record.RecordBatchBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The proxy, its client or its broker closes while filters are at work. */
class FilterClosingTest {
    private static final HeartbeatRequest HEARTBEAT = new HeartbeatRequestBuilder().build();
    private static final ProduceRequest ACKS_ZERO = MockRequests.produce("orders", new RecordBatchBuilder(), "v")
            .acks((short) 0)
            .build();

    private final MockBroker kafka = MockBroker.start();

    @BeforeEach
    void createTopic() {
        kafka.topic("orders").create(1);
    }

    @AfterEach
    void close() {
        kafka.close();
    }

    /** Filters that need a response from the broker for a request that expects none. */
    static Stream<Filter> waitingForTheBroker() {
        return Stream.of(
                Filter.of(
                        ProduceRequest.class,
                        (request, context, next) -> next.apply(ProduceRequestBuilder.from(request)
                                .acks((short) -1)
                                .build())),
                Filter.of(
                        ProduceRequest.class,
                        (request, context, next) -> context.send(new MetadataRequestBuilder().build(), 12)
                                .thenCompose(metadata -> next.apply(request))));
    }

    @ParameterizedTest
    @MethodSource("waitingForTheBroker")
    void closingTheProxyDrainsAcksZero(Filter filter) throws Exception {
        KafkaProxy proxy = KafkaProxy.builder(kafka.address()).filter(filter).start();
        proxy.on(ProduceRequest.class).delay(Duration.ofHours(1));
        kafka.on(ProduceRequest.class).delay(Duration.ofMillis(20));
        try (RawClient client = new RawClient(proxy.address())) {
            client.repeat(20, 3, ACKS_ZERO).send();
            proxy.verify(MockRequests.TIMEOUT);

            proxy.close();

            assertEquals(20, kafka.topic("orders").records().size());
        }
    }

    @Test
    void anInterruptedThreadStillDrainsAcksZero() throws Exception {
        KafkaProxy proxy = KafkaProxy.to(kafka.address());
        proxy.on(ProduceRequest.class).delay(Duration.ofHours(1));
        try (RawClient client = new RawClient(proxy.address())) {
            client.repeat(20, 3, ACKS_ZERO).send();
            proxy.verify(MockRequests.TIMEOUT);

            Thread.currentThread().interrupt();
            proxy.close();

            assertTrue(Thread.interrupted());
            assertEquals(
                    20, kafka.topic("orders").await(20, MockRequests.TIMEOUT).size());
        }
    }

    @ParameterizedTest
    @MethodSource("waitingForTheBroker")
    void acksZeroOfAClosedClientArrives(Filter filter) throws Exception {
        kafka.on(HeartbeatRequest.class).delay(Duration.ofMillis(20));
        kafka.on(ProduceRequest.class).delay(Duration.ofMillis(5));
        try (KafkaProxy proxy =
                KafkaProxy.builder(kafka.address()).filter(filter).start()) {
            try (RawClient client = new RawClient(proxy.address())) {
                // Writing their responses fails, because the client is gone.
                client.repeat(3, 4, HEARTBEAT).repeat(20, 3, ACKS_ZERO).send();
            }

            assertEquals(
                    20, kafka.topic("orders").await(20, MockRequests.TIMEOUT).size());
        }
    }

    @Test
    void aClientReconnectsAlthoughAFilterFailsOnTheBrokersDisconnect() throws Exception {
        Filter reading =
                (request, context, next) -> next.send(request).thenApply(response -> request.respond(response.body()));

        assertEquals(List.of(), responsesWhenTheBrokerDisconnects(reading));
    }

    @Test
    void aClientReconnectsAlthoughAFilterRespondsInPlaceOfTheDisconnect() throws Exception {
        Filter fallback = (request, context, next) ->
                next.send(request).thenApply(response -> request.respond(new HeartbeatResponseBuilder().build()));

        assertEquals(List.of(1), responsesWhenTheBrokerDisconnects(fallback));
    }

    @Test
    void aClientThatHalfClosesGetsResponsesForWhichAFilterAsksTheBroker() throws Exception {
        kafka.on(HeartbeatRequest.class).delay(Duration.ofMillis(50));
        Filter asking = (request, context, next) -> next.send(request)
                .thenCompose(response ->
                        context.send(new MetadataRequestBuilder().build(), 12).thenApply(metadata -> response));
        try (KafkaProxy proxy =
                        KafkaProxy.builder(kafka.address()).filter(asking).start();
                RawClient client = new RawClient(proxy.address())) {
            client.repeat(2, 4, HEARTBEAT).send().socket().shutdownOutput();

            assertEquals(List.of(1, 2), client.readUntilClosed());
        }
    }

    private List<Integer> responsesWhenTheBrokerDisconnects(Filter filter) throws Exception {
        kafka.on(HeartbeatRequest.class).disconnect(Moment.BEFORE_HANDLING);
        try (KafkaProxy proxy =
                        KafkaProxy.builder(kafka.address()).filter(filter).start();
                RawClient client = new RawClient(proxy.address())) {
            return client.add(4, HEARTBEAT).send().readUntilClosed();
        }
    }
}
