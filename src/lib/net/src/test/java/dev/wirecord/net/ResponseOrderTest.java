package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.CreateTopicsRequest;
import dev.wirecord.kafka.CreateTopicsRequestBuilder;
import dev.wirecord.kafka.CreateTopicsRequest_CreatableTopicBuilder;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ordering and closing on one connection, beside a real broker wherever it can decide. */
class ResponseOrderTest {
    private static final int VERSION = 12;
    private static final HeartbeatRequest HEARTBEAT =
            new HeartbeatRequestBuilder().groupId("shop").build();

    enum Target {
        KAFKA,
        MOCK,
        PROXY
    }

    private final String topic = "order-" + UUID.randomUUID();
    private final MockBroker mock = MockBroker.start();
    private final KafkaProxy proxy = KafkaProxy.to(mock.address());

    @AfterEach
    void close() {
        proxy.close();
        mock.close();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aFetchDoesNotSeeALaterProduce(Target target) throws Exception {
        try (RawClient client = connect(target)) {
            client.add(VERSION, longPoll())
                    .add(VERSION, produce(1))
                    .add(VERSION, longPoll())
                    .send();

            assertTrue(fetched(client).isEmpty());
            assertEquals(2, client.readCorrelationId());
            assertFalse(fetched(client).isEmpty());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void responsesAreSentAfterAHalfClose(Target target) throws Exception {
        try (RawClient client = connect(target)) {
            client.repeat(2, VERSION, longPoll()).send().socket().shutdownOutput();

            assertEquals(List.of(1, 2), client.readUntilClosed());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void responsesAreSentBeforeABadFrameClosesTheConnection(Target target) throws Exception {
        // A negative size, a frame too short for a header, an unknown API, and a Metadata request without a body.
        for (String bad :
                List.of("ffffffff", "000000020003", "0000000a1234000000000009ffff", "0000000a0003000100000009ffff")) {
            try (RawClient client = connect(target)) {
                client.add(VERSION, longPoll())
                        .add(HexFormat.of().parseHex(bad))
                        .send();

                assertEquals(List.of(1), client.readUntilClosed(), bad);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDisconnectFollowsEarlierResponsesAndDropsLaterRequests(Moment moment) throws Exception {
        mock.topic(topic).create(1);
        for (ScriptedBroker broker : List.of(mock, proxy)) {
            broker.on(HeartbeatRequest.class).onCall(1).disconnect(moment);
            try (RawClient client = new RawClient(broker.address())) {
                client.add(VERSION, longPoll())
                        .add(0, HEARTBEAT)
                        .add(VERSION, produce(1))
                        .send();

                assertEquals(1, client.readCorrelationId());
                // Heartbeat v0 has a response of 10 bytes.
                assertEquals(
                        moment == Moment.INSIDE_ANSWER ? 5 : 0,
                        client.socket().getInputStream().readAllBytes().length);
            }
            assertEquals(
                    Optional.empty(),
                    broker.await(HeartbeatRequest.class, MockRequests.TIMEOUT).response());
            assertEquals(List.of(), mock.topic(topic).records());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MOCK", "PROXY"})
    void aFailedProduceWithoutAcksClosesAfterEarlierResponses(Target target) throws Exception {
        broker(target).on(ProduceRequest.class).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        try (RawClient client = connect(target)) {
            client.add(VERSION, longPoll())
                    .add(VERSION, produce(0))
                    .add(0, HEARTBEAT)
                    .send();

            assertEquals(List.of(1), client.readUntilClosed());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MOCK", "PROXY"})
    void aQueuedResponseIsNotShownAsSent(Target target) throws Exception {
        ScriptedBroker broker = broker(target);
        BlockingQueue<Exchange> finished = new LinkedBlockingQueue<>();
        broker.exchanges().listen(exchange -> {
            if (exchange.id().apiKey() == ApiKeys.HEARTBEAT) {
                finished.add(exchange);
            }
        });
        broker.on(HeartbeatRequest.class).answer(request -> new HeartbeatResponseBuilder().build());
        broker.on(HeartbeatRequest.class).onCall(1).answerLater(request -> new CompletableFuture<>());
        try (RawClient client = connect(target)) {
            client.repeat(3, 0, HEARTBEAT).send();
            Await.until("all requests", () -> broker.exchanges().all().size() == 3);

            assertEquals(Optional.empty(), broker.exchanges().all().get(1).response());
            broker.close();
            assertEquals(List.of(), client.readUntilClosed());
        }
        Await.until("the listener", () -> finished.size() == 3);
        finished.forEach(exchange -> assertEquals(Optional.empty(), exchange.answer()));
    }

    @ParameterizedTest
    @EnumSource(names = {"MOCK", "PROXY"})
    void aResponseIsShownAsSoonAsTheClientHasIt(Target target) throws Exception {
        try (RawClient client = connect(target)) {
            for (int i = 0; i < 500; i++) {
                client.add(0, HEARTBEAT).send().readCorrelationId();

                assertTrue(broker(target).exchanges().all().get(i).response().isPresent());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MOCK", "PROXY"})
    void concurrentHandlersAreSentInRequestOrder(Target target) throws Exception {
        List<CompletableFuture<HeartbeatResponse>> due = new CopyOnWriteArrayList<>();
        broker(target).on(HeartbeatRequest.class).answerLater(request -> {
            CompletableFuture<HeartbeatResponse> response = new CompletableFuture<>();
            due.add(response);
            return response;
        });
        try (RawClient client = connect(target)) {
            for (int i = 0; i < 200; i++) {
                client.add(0, HEARTBEAT).add(VERSION, produce(1));
            }
            client.send().socket().shutdownOutput();
            Await.until("all handlers", () -> due.size() == 200);
            Collections.shuffle(due, new Random(1));
            due.parallelStream().forEach(response -> response.complete(new HeartbeatResponseBuilder().build()));

            assertEquals(IntStream.rangeClosed(1, 400).boxed().toList(), client.readUntilClosed());
        }
    }

    @Test
    void aHandlerThatRestoresAnInterruptDoesNotCloseTheConnection() throws Exception {
        mock.on(HeartbeatRequest.class).answer(request -> {
            Thread.currentThread().interrupt();
            return new HeartbeatResponseBuilder().build();
        });
        try (RawClient client = connect(Target.MOCK)) {
            client.add(0, HEARTBEAT)
                    .repeat(2, VERSION, longPoll())
                    .send()
                    .socket()
                    .shutdownOutput();

            assertEquals(List.of(1, 2, 3), client.readUntilClosed());
        }
    }

    private ScriptedBroker broker(Target target) {
        return target == Target.MOCK ? mock : proxy;
    }

    private RawClient connect(Target target) throws Exception {
        String address = target == Target.KAFKA
                ? SharedBroker.get().bootstrapServers()
                : broker(target).address();
        try (RawClient setup = new RawClient(target == Target.KAFKA ? address : mock.address())) {
            CreateTopicsRequest create = new CreateTopicsRequestBuilder()
                    .topics(List.of(new CreateTopicsRequest_CreatableTopicBuilder()
                            .name(topic)
                            .numPartitions(1)
                            .replicationFactor((short) 1)
                            .build()))
                    .build();
            setup.add(5, create).send().readCorrelationId();
            Await.until(
                    "a leader",
                    () -> partition(setup.add(VERSION, MockRequests.fetch(topic, 0, 0))
                                            .send())
                                    .errorCode()
                            == 0);
        }
        mock.exchanges().clear();
        return new RawClient(address);
    }

    private FetchRequest longPoll() {
        return MockRequests.fetch(topic, 1, 200);
    }

    private ProduceRequest produce(int acks) {
        return MockRequests.produce(topic, new RecordBatchBuilder(), "apples")
                .acks((short) acks)
                .build();
    }

    private static Records fetched(RawClient client) throws IOException {
        return Objects.requireNonNull(partition(client).records());
    }

    private static FetchResponse.PartitionData partition(RawClient client) throws IOException {
        return client.read(VERSION, FetchResponse.class)
                .responses()
                .get(0)
                .partitions()
                .get(0);
    }
}
