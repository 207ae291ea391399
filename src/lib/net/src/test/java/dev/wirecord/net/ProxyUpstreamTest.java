package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsRequestBuilder;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.HeartbeatRequest;
import dev.wirecord.kafka.HeartbeatRequestBuilder;
import dev.wirecord.kafka.HeartbeatResponse;
import dev.wirecord.kafka.HeartbeatResponseBuilder;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.kafka.MetadataResponse_MetadataResponseBrokerBuilder;
import dev.wirecord.kafka.ProduceRequestBuilder;
import dev.wirecord.kafka.ProduceResponseBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import dev.wirecord.oracle.broker.SharedBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy in front of brokers that are dead, newer, unusual or the proxy itself. */
@Tag("slow")
class ProxyUpstreamTest {
    private static final ApiVersionsRequest API_VERSIONS = new ApiVersionsRequestBuilder().build();
    private static final HeartbeatRequest HEARTBEAT = new HeartbeatRequestBuilder().build();
    private static final MetadataRequest METADATA = new MetadataRequestBuilder().build();

    private final MockBroker kafka = MockBroker.builder().brokers(3).start();

    @AfterEach
    void close() {
        kafka.close();
    }

    @Test
    void bootstrapSkipsBrokersThatAcceptAndClose() throws Exception {
        kafka.stopBroker(1);
        kafka.stopBroker(2);
        try (KafkaProxy proxy = KafkaProxy.to(kafka.address());
                RawClient client = new RawClient(proxy.address())) {
            client.add(0, API_VERSIONS).add(1, METADATA).send();

            assertEquals(1, client.readCorrelationId());
            assertEquals(
                    3, client.read(1, MetadataResponse.class).brokers().get(0).nodeId());
        }
    }

    @Test
    void bootstrapSkipsAHungBrokerOnceAndWaitsForTheLastCandidate() throws Exception {
        kafka.on(ApiVersionsRequest.class).onCall(1).delay(Duration.ofMillis(5500));
        try (KafkaServer hung = KafkaServer.start();
                KafkaProxy proxy = KafkaProxy.to(hung.address() + "," + firstBroker())) {
            hung.on(ApiVersionsRequest.class).answerLater(request -> new CompletableFuture<>());

            for (int i = 0; i < 2; i++) {
                try (RawClient client = new RawClient(proxy.address())) {
                    client.add(0, API_VERSIONS)
                            .add(0, HEARTBEAT)
                            .send()
                            .socket()
                            .shutdownOutput();
                    assertEquals(List.of(1, 2), client.readUntilClosed());
                }
            }
            assertEquals("ApiVersions (1)", hung.exchanges().toString());
        }
    }

    @Test
    void bootstrapReturnsToASlowBrokerIfTheOthersAreDown() throws Exception {
        kafka.stopBroker(2);
        kafka.stopBroker(3);
        kafka.on(ApiVersionsRequest.class).onCall(1).answerLater(request -> new CompletableFuture<>());
        try (KafkaProxy proxy = KafkaProxy.to(kafka.address());
                RawClient client = new RawClient(proxy.address())) {
            assertEquals(1, client.add(0, API_VERSIONS).send().readCorrelationId());
        }
    }

    @Test
    void nothingButTheFirstApiVersionsIsReplayed() throws Exception {
        kafka.on(HeartbeatRequest.class).disconnect(Moment.AFTER_HANDLING);
        kafka.on(ApiVersionsRequest.class).onCall(2).disconnect(Moment.AFTER_HANDLING);
        try (KafkaProxy proxy = KafkaProxy.to(kafka.address());
                RawClient first = new RawClient(proxy.address());
                RawClient second = new RawClient(proxy.address())) {
            assertEquals(List.of(), first.add(0, HEARTBEAT).send().readUntilClosed());
            assertEquals(List.of(1), second.repeat(2, 0, API_VERSIONS).send().readUntilClosed());

            assertEquals("ApiVersions (2), Heartbeat (1)", kafka.exchanges().toString());
        }
    }

    @Test
    void brokersKeepTheirPortsAfterARestart() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        kafka.on(MetadataRequest.class).change((request, response) -> {
            var brokers = new ArrayList<>(response.brokers());
            Collections.rotate(brokers, calls.incrementAndGet());
            return MetadataResponseBuilder.from(response).brokers(brokers).build();
        });
        kafka.on(HeartbeatRequest.class)
                .answerWithContext((request, context) -> new HeartbeatResponseBuilder()
                        .errorCode((short) context.brokerId().orElseThrow())
                        .build());
        KafkaProxyBuilder builder = KafkaProxy.builder(kafka.address()).address(fixedPort());
        MetadataResponse before;
        try (KafkaProxy proxy = builder.start();
                RawClient client = new RawClient(proxy.address())) {
            before = client.add(1, METADATA).send().read(1, MetadataResponse.class);
        }

        try (KafkaProxy restarted = builder.start()) {
            for (var broker : before.brokers()) {
                Await.until("the port of broker " + broker.nodeId(), () -> {
                    try (RawClient client = new RawClient(broker.host() + ":" + broker.port())) {
                        assertEquals(
                                broker.nodeId(),
                                client.add(0, HEARTBEAT)
                                        .send()
                                        .read(0, HeartbeatResponse.class)
                                        .errorCode());
                        return true;
                    } catch (ConnectException e) {
                        return false;
                    }
                });
            }
            assertEquals("Heartbeat (3)", restarted.exchanges().toString());
        }
    }

    @Test
    void aFixedPortWorksInFrontOfSasl() throws Exception {
        try (MockBroker secure = MockBroker.builder()
                        .sasl(SaslUsers.of(Map.of("alice", "secret")))
                        .start();
                KafkaProxy proxy = KafkaProxy.builder(secure.address())
                        .address(fixedPort())
                        .start();
                KafkaConnection client = KafkaConnection.to(proxy.address())
                        .sasl(SaslLogin.plain("alice", "secret"))
                        .open()) {
            assertEquals(
                    "127.0.0.1:" + client.send(METADATA).get().brokers().get(0).port(),
                    proxy.broker(1).address());
        }
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "127.0.0.1, localhost", "0.0.0.0, 127.0.0.1"})
    void theProxyRejectsItselfAsUpstream(String bound, String host) throws IOException {
        int port = fixedPort().getPort();
        KafkaProxyBuilder builder =
                KafkaProxy.builder(firstBroker() + "," + host + ":" + port).address(new InetSocketAddress(bound, port));

        assertEquals(
                "upstream broker " + host + ":" + port
                        + " is the proxy's own address; let the proxy listen on another port",
                assertThrows(IllegalArgumentException.class, builder::start).getMessage());
    }

    @Test
    void aBrokerThatAdvertisesItsOwnProxyPortCausesNoLoop() throws Exception {
        try (CapturedLog log = new CapturedLog();
                KafkaProxy proxy = KafkaProxy.to(kafka.address());
                RawClient client = new RawClient(proxy.address())) {
            Endpoint own = Endpoint.parse(proxy.broker(1).address());
            kafka.on(MetadataRequest.class)
                    .answer(request -> new MetadataResponseBuilder()
                            .brokers(List.of(new MetadataResponse_MetadataResponseBrokerBuilder()
                                    .nodeId(1)
                                    .host(own.host())
                                    .port(own.port())
                                    .build()))
                            .build());
            client.add(1, METADATA).send().readCorrelationId();

            try (RawClient looping = new RawClient(own.toString())) {
                assertEquals(List.of(), looping.readUntilClosed());
            }
            assertEquals(1, log.await("it is a port of this proxy").size());
        }
    }

    @Test
    void aWithheldResponseDoesNotHideThatTheBrokerIsGone() throws Exception {
        try (KafkaProxy proxy = KafkaProxy.to(firstBroker());
                RawClient client = new RawClient(proxy.address())) {
            proxy.on(HeartbeatRequest.class).answerLater(request -> new CompletableFuture<>());
            client.add(0, HEARTBEAT).send();
            proxy.verify(MockRequests.TIMEOUT);

            kafka.stopBroker(1);

            assertEquals(List.of(), client.readUntilClosed());
        }
    }

    @Test
    void aHalfCloseWaitsForAHandlerAlthoughTheBrokerHasClosed() throws Exception {
        try (KafkaProxy proxy = KafkaProxy.to(firstBroker());
                RawClient client = new RawClient(proxy.address())) {
            proxy.on(HeartbeatRequest.class)
                    .answerLater(request -> new CompletableFuture<HeartbeatResponse>()
                            .completeOnTimeout(new HeartbeatResponseBuilder().build(), 1500, TimeUnit.MILLISECONDS));
            client.add(0, HEARTBEAT).send().socket().shutdownOutput();

            assertEquals(List.of(1), client.readUntilClosed());
        }
    }

    @Test
    void aHalfCloseKeepsTheResponsesOfATls12Broker(@TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.create(folder);
        try (MockBroker secure =
                        MockBroker.builder().tls(certificate.identity()).start();
                KafkaProxy proxy = KafkaProxy.builder(secure.address())
                        .clusterTls(certificate.trust("TLSv1.2"))
                        .start();
                RawClient client = new RawClient(proxy.address())) {
            secure.topic("orders").create(1);
            client.repeat(2, 12, MockRequests.fetch("orders", 1, 200))
                    .send()
                    .socket()
                    .shutdownOutput();

            assertEquals(List.of(1, 2), client.readUntilClosed());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000_000})
    void aTruncatedResponseIsLogged(int size) throws Exception {
        try (CapturedLog log = new CapturedLog();
                StubBroker broker = StubBroker.start(peer -> peer.write(ByteBuffer.allocate(20)
                        .putInt(size)
                        .putInt(peer.read().correlationId())
                        .array()));
                KafkaProxy proxy = KafkaProxy.to(broker.address());
                RawClient client = new RawClient(proxy.address())) {
            assertEquals(List.of(), client.add(0, HEARTBEAT).send().readUntilClosed());
            assertEquals(
                    1,
                    log.await(broker.address() + ": it was closed in the middle of a response")
                            .size());
        }
    }

    @Test
    void aResponseToAcksZeroIsDropped() throws Exception {
        try (StubBroker broker = StubBroker.start(peer -> {
                    for (int i = 0; i < 4; i++) {
                        peer.answer(new ProduceResponseBuilder().build());
                    }
                });
                KafkaProxy proxy = KafkaProxy.to(broker.address());
                RawClient client = new RawClient(proxy.address())) {
            for (int i = 0; i < 4; i++) {
                client.add(3, new ProduceRequestBuilder().acks((short) (i % 2)).build());
            }

            assertEquals(List.of(2, 4), client.send().readUntilClosed());
        }
    }

    @Test
    void anUnknownVersionPassesItsRuleAndIsCounted() throws Exception {
        byte[] heartbeat99 = HexFormat.of().parseHex("0000000b" + "000c" + "0063" + "00000007" + "ffff00");
        byte[] response = HexFormat.of().parseHex("00000006" + "00000007" + "cafe");
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaProxy proxy = KafkaProxy.to("127.0.0.1:" + broker.getLocalPort());
                RawClient client = new RawClient(proxy.address())) {
            proxy.on(HeartbeatRequest.class).fail(KafkaError.NOT_COORDINATOR);
            client.add(heartbeat99).send();
            broker.setSoTimeout(client.socket().getSoTimeout());
            try (Socket upstream = broker.accept()) {
                upstream.setSoTimeout(broker.getSoTimeout());
                assertArrayEquals(heartbeat99, upstream.getInputStream().readNBytes(heartbeat99.length));
                upstream.getOutputStream().write(response);
            }

            assertArrayEquals(response, client.read().orElseThrow().array());
            assertEquals(1, proxy.undecoded());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {ApiKeys.METADATA, ApiKeys.FIND_COORDINATOR, ApiKeys.PRODUCE, ApiKeys.FETCH})
    void aNewerVersionWhoseResponseHasAddressesNeverReachesTheBroker(int apiKey) throws Exception {
        byte[] version99 =
                HexFormat.of().parseHex("0000000b" + "%04x".formatted(apiKey) + "0063" + "00000007" + "ffff00");
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaProxy proxy = KafkaProxy.to("127.0.0.1:" + broker.getLocalPort());
                RawClient client = new RawClient(proxy.address())) {
            client.add(version99).send();
            broker.setSoTimeout(client.socket().getSoTimeout());
            try (Socket upstream = broker.accept()) {
                upstream.setSoTimeout(broker.getSoTimeout());

                assertEquals(-1, upstream.getInputStream().read());
                assertEquals(List.of(), client.readUntilClosed());
            }
        }
    }

    /** Kafka 4.0 has removed Fetch versions 0 to 3, which older brokers still serve. */
    @Test
    void aRemovedVersionIsForwarded() throws Exception {
        byte[] fetch3 = HexFormat.of().parseHex("0000000a" + "0001" + "0003" + "00000007" + "ffff");
        byte[] response = HexFormat.of().parseHex("0000000c" + "00000007" + "00000000" + "00000000");
        try (ServerSocket broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaProxy proxy = KafkaProxy.to("127.0.0.1:" + broker.getLocalPort());
                RawClient client = new RawClient(proxy.address())) {
            client.add(fetch3).send();
            broker.setSoTimeout(client.socket().getSoTimeout());
            try (Socket upstream = broker.accept()) {
                upstream.setSoTimeout(broker.getSoTimeout());
                assertArrayEquals(fetch3, upstream.getInputStream().readNBytes(fetch3.length));
                upstream.getOutputStream().write(response);
            }

            assertArrayEquals(response, client.read().orElseThrow().array());
        }
    }

    @Test
    void aNewerApiVersionsIsNegotiatedDownAndNarrowed() throws Exception {
        int newest = org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS.latestVersion();
        int newestMetadata = org.apache.kafka.common.protocol.ApiKeys.METADATA.latestVersion();
        kafka.on(ApiVersionsRequest.class)
                .answer(request -> new ApiVersionsResponseBuilder()
                        .apiKeys(Stream.of(ApiKeys.METADATA, ApiKeys.HEARTBEAT, ApiKeys.API_VERSIONS)
                                .map(key -> new ApiVersionsResponse_ApiVersionBuilder()
                                        .apiKey(key.shortValue())
                                        .maxVersion((short) 99)
                                        .build())
                                .toList())
                        .build());
        byte[] newer =
                RawClient.FRAMES.encodeRequest(new RequestHeader(ApiKeys.API_VERSIONS, newest, 7, "raw"), API_VERSIONS);
        ByteBuffer.wrap(newer).putShort(Integer.BYTES + Short.BYTES, (short) (newest + 1));
        try (KafkaProxy proxy = KafkaProxy.to(kafka.address());
                RawClient client = new RawClient(proxy.address());
                RawClient direct = new RawClient(SharedBroker.get().bootstrapServers())) {
            assertEquals(
                    direct.add(newer).send().read().orElseThrow(),
                    client.add(newer).send().read().orElseThrow());

            ApiVersionsResponse offer = client.add(newest, API_VERSIONS).send().read(newest, ApiVersionsResponse.class);
            assertEquals(
                    List.of(newestMetadata, 99, newest),
                    offer.apiKeys().stream().map(api -> (int) api.maxVersion()).toList());
        }
    }

    @Test
    void upstreamIsDialedOnlyAfterTheTlsHandshake(@TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.create(folder);
        // The stub serves only its first connection.
        try (StubBroker broker = StubBroker.start(StubBroker.Peer::answerVersions);
                KafkaProxy proxy = KafkaProxy.builder(broker.address())
                        .tls(certificate.identity())
                        .requireClientCertificates()
                        .start()) {
            assertThrows(
                    UncheckedIOException.class,
                    KafkaConnection.to(proxy.address()).tls(certificate.trust())::open);

            KafkaConnection.to(proxy.address())
                    .tls(certificate.identity())
                    .open()
                    .close();
            broker.verify();
        }
    }

    private String firstBroker() {
        return kafka.address().split(",", -1)[0];
    }

    /** Finds a free port below the ephemeral range, where no outgoing connection takes its neighbours. */
    private static InetSocketAddress fixedPort() throws IOException {
        for (int port = 21_000; ; port += 10) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return (InetSocketAddress) free.getLocalSocketAddress();
            } catch (BindException e) {
                // Try the next one.
            }
        }
    }
}
