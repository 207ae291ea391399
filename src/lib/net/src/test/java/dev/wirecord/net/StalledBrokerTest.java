package dev.wirecord.net;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.ListGroupsResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.UpdateFeaturesRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.oracle.broker.FreePort;
import dev.wirecord.oracle.broker.SharedBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A filter's own response does not wait for a broker without SASL, and stays guarded by a broker with SASL. */
class StalledBrokerTest {

    private static final SaslUsers USERS = SaslUsers.of(Map.of("alice", "secret"));
    private static final ListGroupsRequest LIST_GROUPS = new ListGroupsRequestBuilder().build();

    private static final Filter SERVES = (request, context, next) -> request.body() instanceof ListGroupsRequest
            ? completedFuture(request.respond(new ListGroupsResponseBuilder().build()))
            : next.send(request);

    private final CountDownLatch proofs = new CountDownLatch(1);

    @Test
    void aBrokerThatOffersNoSaslGetsNoExtraRequest() throws Exception {
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy gateway = gateway(kafka.address());
                KafkaConnection client = KafkaConnection.open(gateway.address())) {
            kafka.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());

            assertServed(client);
            assertEquals("ApiVersions (1)", kafka.exchanges().toString());
        }
    }

    @Test
    @Tag("broker")
    void aRealBrokerIsProbedOnceForAllOpenConnections() throws Exception {
        try (KafkaProxy network = KafkaProxy.to(SharedBroker.get().bootstrapServers());
                KafkaProxy gateway = gateway(network.address());
                KafkaConnection first = KafkaConnection.open(gateway.address());
                KafkaConnection second = KafkaConnection.open(gateway.address())) {
            // Only the probe's last request has this correlation id.
            network.exchanges()
                    .await(
                            MetadataRequest.class,
                            exchange -> exchange.id().correlationId() == 0,
                            Duration.ofSeconds(60));
            network.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());
            network.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());

            assertServed(first);
            assertServed(second);
            assertEquals(2, probeRequests(network.exchanges()));
        }
    }

    @Test
    void aBrokerThatHasServedTheClientNeedsNoProbe() throws Exception {
        try (MockBroker kafka = MockBroker.start();
                KafkaProxy gateway = gateway(kafka.address())) {
            kafka.on(SaslHandshakeRequest.class).fail(KafkaError.ILLEGAL_SASL_STATE);
            try (KafkaConnection client = KafkaConnection.open(gateway.address())) {
                client.send(new MetadataRequestBuilder().build()).get(60, TimeUnit.SECONDS);
                kafka.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());

                assertServed(client);
                assertEquals("ApiVersions (1), Metadata (1)", kafka.exchanges().toString());
            }
        }
    }

    @Test
    void aMockWithSaslSeesOnlyTheClientsRequests() throws Exception {
        try (MockBroker kafka = MockBroker.builder().sasl(USERS).start();
                KafkaProxy gateway = gateway(kafka.address());
                KafkaConnection client = KafkaConnection.to(gateway.address())
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
            client.send(new MetadataRequestBuilder().build()).get(60, TimeUnit.SECONDS);

            assertEquals(1, kafka.exchanges().of(ApiVersionsRequest.class).size());
            assertEquals(1, kafka.exchanges().of(SaslHandshakeRequest.class).size());
        }
    }

    @Test
    void aSaslListenerIsProbedOnlyOnce() throws Exception {
        try (MockBroker kafka = startLikeKafka(MockBroker.builder().sasl(USERS));
                KafkaProxy gateway = gateway(kafka.address())) {
            // An open connection keeps the probe's entry until its result has arrived.
            try (RawClient idle = new RawClient(gateway.address())) {
                negotiate(idle);
                Await.until("the probe", () -> probeRequests(kafka.exchanges()) >= 2);
                assertAnonymousClientIsDisconnected(gateway);
                assertAnonymousClientIsDisconnected(gateway);
            }

            assertEquals(2, probeRequests(kafka.exchanges()));
        }
    }

    @Test
    void aBrokerThatRestartsWithSaslIsProbedAgain() throws Exception {
        int port = FreePort.choose();
        MockBrokerBuilder broker =
                MockBroker.builder().address(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        try (KafkaProxy gateway = gateway("127.0.0.1:" + port);
                MockBroker plaintext = startLikeKafka(broker);
                RawClient client = new RawClient(gateway.address())) {
            negotiate(client);
            awaitProbe();
            plaintext.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());
            // With the session check stalled, a response proves that the first probe has ended before the restart.
            plaintext.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());
            assertEquals(2, client.add(0, LIST_GROUPS).send().readCorrelationId());
            stop(plaintext);
            assertEquals(List.of(), client.readUntilClosed());

            try (MockBroker secured = startLikeKafka(broker.sasl(USERS))) {
                assertAnonymousClientIsDisconnected(gateway);
                Await.until("the second probe", () -> probeRequests(secured.exchanges()) == 2);
            }
        }
    }

    @Test
    void aProbeStandsInWhileTheBrokerStalls() throws Exception {
        try (MockBroker kafka = startLikeKafka(MockBroker.builder());
                KafkaProxy gateway = gateway(kafka.address());
                KafkaConnection client = KafkaConnection.open(gateway.address())) {
            awaitProbe();
            kafka.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());

            assertServed(client);
            assertServed(client);
        }
    }

    @Test
    void theConnectionClosesIfTheBrokerStopsDuringAStalledCheck() throws Exception {
        try (MockBroker kafka = startLikeKafka(MockBroker.builder());
                KafkaProxy gateway = gateway(kafka.address());
                RawClient client = new RawClient(gateway.address())) {
            negotiate(client);
            awaitProbe();
            kafka.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());
            assertEquals(2, client.add(0, LIST_GROUPS).send().readCorrelationId());

            stop(kafka);

            assertEquals(List.of(), client.readUntilClosed());
        }
    }

    @Test
    void theConnectionsOwnCheckOverridesTheProbe() throws Exception {
        try (MockBroker kafka = startLikeKafka(MockBroker.builder());
                KafkaProxy gateway = gateway(kafka.address());
                KafkaConnection earlier = KafkaConnection.open(gateway.address())) {
            awaitProbe();
            assertServed(earlier);

            // As a load balancer does once its new brokers have SASL.
            kafka.on(MetadataRequest.class).disconnect(Moment.BEFORE_HANDLING);

            assertAnonymousClientIsDisconnected(gateway);
            assertServed(earlier);
        }
    }

    /** Waits until the mock has handled the probe's last request, which its exchanges omit. */
    private void awaitProbe() throws InterruptedException {
        assertTrue(proofs.await(60, TimeUnit.SECONDS));
    }

    /** Starts a mock that offers SaslHandshake and UpdateFeatures with or without SASL, as Kafka does. */
    private MockBroker startLikeKafka(MockBrokerBuilder builder) {
        MockBroker kafka = builder.start();
        kafka.on(SaslHandshakeRequest.class).fail(KafkaError.ILLEGAL_SASL_STATE);
        kafka.on(UpdateFeaturesRequest.class).fail(KafkaError.NOT_CONTROLLER);
        kafka.on(MetadataRequest.class).forClient("wirecord-session-check").change((request, response) -> {
            proofs.countDown();
            return response;
        });
        return kafka;
    }

    private static long probeRequests(Exchanges exchanges) {
        // Neither the clients nor the session check use this id.
        return exchanges.all().stream()
                .filter(exchange -> exchange.id().equals(new RequestId(ApiKeys.API_VERSIONS, 0, 0)))
                .count();
    }

    /** Closes a resource early, which javac rejects inside its try statement. */
    private static void stop(MockBroker kafka) {
        kafka.close();
    }

    private static KafkaProxy gateway(String cluster) {
        return KafkaProxy.builder(cluster).filter(SERVES).start();
    }

    private static void negotiate(RawClient client) throws IOException {
        client.add(0, new ApiVersionsRequestBuilder().build()).send().read(0, ApiVersionsResponse.class);
    }

    private static void assertServed(KafkaConnection client) throws Exception {
        assertEquals(0, client.send(LIST_GROUPS).get(60, TimeUnit.SECONDS).errorCode());
    }

    private static void assertAnonymousClientIsDisconnected(KafkaProxy gateway) throws IOException {
        try (RawClient anonymous = new RawClient(gateway.address())) {
            negotiate(anonymous);
            assertEquals(List.of(), anonymous.add(0, LIST_GROUPS).send().readUntilClosed());
        }
    }
}
