package dev.wirecord.netty;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.ListGroupsRequest;
import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.kafka.UpdateFeaturesRequest;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterChain;
import dev.wirecord.net.filter.Response;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import io.netty.bootstrap.Bootstrap;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A relay finds out in the background whether the broker has SASL disabled. */
class SaslProbeTest extends SocketFixture {

    private static final SaslUsers USERS = SaslUsers.of(Map.of("alice", "secret"));

    private static final FilterChain SERVES = FilterChain.of(Filter.of(
            HeartbeatRequest.class,
            (request, context, next) -> CompletableFuture.completedFuture(new HeartbeatResponseBuilder().build())));

    /** Also advertises Heartbeat, for an upstream that lacks it. */
    private static final FilterChain FRONT = FilterChain.of(Filter.serve(
            HeartbeatRequest.class,
            (request, context) -> CompletableFuture.completedFuture(new HeartbeatResponseBuilder().build())));

    private final CountDownLatch proofs = new CountDownLatch(1);

    @Test
    void aFilterRespondsDuringAStallThatStartsRightAfterTheClientHasConnected() throws Exception {
        try (MockBroker kafka = plaintext()) {
            String gateway = gateway(SERVES, bootstrap(kafka));
            try (KafkaConnection first = KafkaConnection.open(gateway);
                    KafkaConnection second = KafkaConnection.open(gateway)) {
                awaitProbe();
                kafka.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());
                kafka.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());

                assertEquals(0, heartbeat(first));
                assertEquals(0, heartbeat(second));
                assertEquals(2, probeRequests(kafka));
            }
        }
    }

    @Test
    void theConnectionsOwnCheckOverridesTheProbe() throws Exception {
        try (MockBroker kafka = plaintext()) {
            String gateway = gateway(SERVES, bootstrap(kafka));
            try (KafkaConnection earlier = KafkaConnection.open(gateway)) {
                awaitProbe();
                assertEquals(0, heartbeat(earlier));
                kafka.on(MetadataRequest.class).fail(KafkaError.SASL_AUTHENTICATION_FAILED);

                try (KafkaConnection anonymous = KafkaConnection.open(gateway)) {
                    assertThrows(ExecutionException.class, () -> heartbeat(anonymous));
                }
            }
        }
    }

    @Test
    void aSaslListenerStillGuardsTheFiltersResponses() throws Exception {
        try (MockBroker kafka = secured()) {
            String gateway = gateway(SERVES, bootstrap(kafka));
            try (KafkaConnection anonymous = KafkaConnection.open(gateway);
                    KafkaConnection alice = KafkaConnection.to(gateway)
                            .sasl(SaslLogin.plain("alice", "secret"))
                            .open()) {
                assertThrows(ExecutionException.class, () -> heartbeat(anonymous));
                assertEquals(0, heartbeat(alice));
            }
        }
    }

    @Test
    void aClientIsServedAlthoughTheProbeGetsNoResponse() throws Exception {
        try (MockBroker kafka = plaintext()) {
            kafka.on(ApiVersionsRequest.class)
                    .forClient("wirecord-sasl-probe")
                    .answerLater(request -> new CompletableFuture<>());
            try (KafkaConnection client = KafkaConnection.open(gateway(SERVES, bootstrap(kafka)))) {
                assertEquals(0, heartbeat(client));
            }
        }
    }

    @Test
    void aChainThatChecksNoSessionSendsNoProbe() throws Exception {
        try (MockBroker kafka = plaintext()) {
            KafkaConnection.open(gateway(FilterChain.of(), bootstrap(kafka))).close();
            KafkaConnection.open(gateway(SERVES.withSasl(USERS), bootstrap(kafka)))
                    .close();

            assertEquals(0, probeRequests(kafka));
        }
    }

    @Test
    void theHandlerOfABootstrapSeesOnlyTheRelaysConnection() throws Exception {
        AtomicInteger channels = new AtomicInteger();
        try (MockBroker kafka = plaintext()) {
            Bootstrap counting = bootstrap(kafka).handler(initializer(channel -> channels.incrementAndGet()));
            KafkaConnection.open(gateway(SERVES, counting)).close();

            assertEquals(1, channels.get());
            assertEquals(0, probeRequests(kafka));
        }
    }

    @Test
    void aRelayWithoutAProbeRespondsDuringAStallOnceARequestHasSucceeded() throws Exception {
        try (MockBroker kafka = plaintext();
                KafkaConnection client =
                        KafkaConnection.open(gateway(SERVES, bootstrap(kafka).handler(initializer(channel -> {}))))) {
            client.send(new ListGroupsRequestBuilder().build()).get(TIMEOUT_SECONDS, SECONDS);
            kafka.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());
            kafka.on(MetadataRequest.class).answerLater(request -> new CompletableFuture<>());

            assertEquals(0, heartbeat(client));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SASL_AUTHENTICATION_FAILED", "GROUP_AUTHORIZATION_FAILED"})
    void anErrorResponseDoesNotLetAClientInDuringAStall(KafkaError error) throws Exception {
        try (MockBroker kafka = plaintext();
                KafkaConnection client =
                        KafkaConnection.open(gateway(SERVES, bootstrap(kafka).handler(initializer(channel -> {}))))) {
            kafka.on(ListGroupsRequest.class).fail(error);
            // Longer than the stall timeout. A slow machine can only hide a failure, and not cause one.
            kafka.on(MetadataRequest.class).delay(Duration.ofSeconds(2)).fail(KafkaError.SASL_AUTHENTICATION_FAILED);
            client.send(new ListGroupsRequestBuilder().build()).get(TIMEOUT_SECONDS, SECONDS);

            assertThrows(ExecutionException.class, () -> heartbeat(client));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFiltersOfAServiceWithoutMetadataDecideTheCheck(boolean admits) throws Exception {
        ApiVersionsResponse offer = new ApiVersionsResponseBuilder()
                .apiKeys(Stream.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE)
                        .map(key -> new ApiVersionsResponse_ApiVersionBuilder()
                                .apiKey(key.shortValue())
                                .build())
                        .toList())
                .build();
        FilterChain service = FilterChain.of(
                (request, context, next) -> admits || request.apiKey() == ApiKeys.API_VERSIONS
                        ? next.send(request)
                        : CompletableFuture.completedFuture(Response.disconnect()),
                Filter.of(
                        ApiVersionsRequest.class,
                        (request, context, next) -> CompletableFuture.completedFuture(offer)));
        InetSocketAddress address = listen(client -> client.pipeline()
                .addLast(
                        new KafkaFrameDecoder(),
                        KafkaFilterHandler.builder(service).build()));

        try (KafkaConnection client = KafkaConnection.open(gateway(FRONT, new Bootstrap().remoteAddress(address)))) {
            if (admits) {
                assertEquals(0, heartbeat(client));
            } else {
                assertThrows(ExecutionException.class, () -> heartbeat(client));
            }
        }
    }

    /** Waits until the mock has handled the probe's last request, which its exchanges omit. */
    private void awaitProbe() throws InterruptedException {
        assertTrue(proofs.await(TIMEOUT_SECONDS, SECONDS));
    }

    /** Starts a mock that offers SaslHandshake without SASL, as Kafka does. */
    private MockBroker plaintext() {
        MockBroker kafka = withUpdateFeatures(MockBroker.start());
        kafka.on(SaslHandshakeRequest.class).fail(KafkaError.ILLEGAL_SASL_STATE);
        kafka.on(MetadataRequest.class).change((request, response) -> {
            proofs.countDown();
            return response;
        });
        return kafka;
    }

    private static MockBroker secured() {
        return withUpdateFeatures(MockBroker.builder().sasl(USERS).start());
    }

    private static MockBroker withUpdateFeatures(MockBroker kafka) {
        kafka.on(UpdateFeaturesRequest.class).fail(KafkaError.NOT_CONTROLLER);
        return kafka;
    }

    private static Bootstrap bootstrap(MockBroker kafka) {
        return new Bootstrap().remoteAddress(socketAddress(kafka.address()));
    }

    private String gateway(FilterChain chain, Bootstrap broker) {
        InetSocketAddress address = listen(client -> client.pipeline()
                .addLast(
                        new KafkaFrameDecoder(),
                        KafkaFilterHandler.builder(chain).build(),
                        new KafkaRelay(broker)));
        return address.getHostString() + ":" + address.getPort();
    }

    private static int heartbeat(KafkaConnection client) throws Exception {
        return client.send(new HeartbeatRequestBuilder().build())
                .get(TIMEOUT_SECONDS, SECONDS)
                .errorCode();
    }

    private static long probeRequests(MockBroker kafka) {
        // Neither the clients nor the session check use this id.
        return kafka.exchanges().all().stream()
                .filter(exchange -> exchange.id().equals(new RequestId(ApiKeys.API_VERSIONS, 0, 0)))
                .count();
    }
}
