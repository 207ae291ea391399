package dev.wirecord.net;

import static dev.wirecord.net.FreePorts.isFree;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.sasl.SaslLogin;
import dev.wirecord.net.sasl.SaslUsers;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports of brokers 1 to 3 behind a proxy that starts while some of them are down. */
class ProxyPortsTest {

    private static final MetadataRequest METADATA = new MetadataRequestBuilder().build();
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final int port = FreePorts.firstOfFour();

    /** Kafka 3.9 lists no fenced brokers, so there the replicas must show them. */
    @ParameterizedTest
    @CsvSource({"3.9, true", "4.4, true", "4.4, false"})
    void aBrokerThatIsDownKeepsItsPort(String release, boolean hasTopic) throws Exception {
        try (MockBroker kafka = cluster().release(release).start()) {
            if (hasTopic) {
                kafka.topic("orders").create(3);
            }
            kafka.stopBroker(1);
            try (KafkaProxy proxy = onFixedPort(kafka).start()) {
                assertEquals(Map.of(2, port + 2, 3, port + 3), ports(KafkaConnection.to(proxy.address())));

                kafka.startBroker(1);
                assertEquals(Map.of(1, port + 1, 2, port + 2, 3, port + 3), ports(KafkaConnection.to(proxy.address())));
                assertEquals(
                        3, ports(KafkaConnection.to(proxy.broker(1).address())).size());
            }
        }
    }

    @Test
    void aDecommissionedBrokerThatIsStillRegisteredTakesNoPort() throws Exception {
        try (MockBroker kafka =
                cluster().config("default.replication.factor", "2").start()) {
            kafka.stopBroker(1);
            kafka.topic("orders").create(3);
            try (KafkaProxy proxy = onFixedPort(kafka).start()) {
                assertEquals(Map.of(2, port + 1, 3, port + 2), ports(KafkaConnection.to(proxy.address())));
            }
        }
    }

    @Test
    void aClientsMetadataWaitsForTheDiscovery() throws Exception {
        try (MockBroker kafka = cluster().start()) {
            kafka.stopBroker(1);
            kafka.on(MetadataRequest.class).forClient("wirecord-proxy").delay(Duration.ofMillis(300));
            try (KafkaProxy proxy = onFixedPort(kafka).start()) {
                assertEquals(Map.of(2, port + 2, 3, port + 3), ports(KafkaConnection.to(proxy.address())));
            }
        }
    }

    @Test
    void theDiscoveryIsRepeatedIfTheClusterWasDown() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka = cluster().start()) {
            List.of(1, 2, 3).forEach(kafka::stopBroker);
            try (KafkaProxy proxy = onFixedPort(kafka).start()) {
                Await.until(
                        "the discovery to fail over",
                        () -> log.containing("did not respond to ApiVersions").size() == 2);
                kafka.startBroker(2);

                assertEquals(Map.of(2, port + 2), ports(KafkaConnection.to(proxy.address())));
            }
        }
    }

    @Test
    void thePortsOpenWithoutAClientOnceTheClusterIsUp() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka = cluster().start()) {
            List.of(1, 2, 3).forEach(kafka::stopBroker);
            try (KafkaProxy proxy = onFixedPort(kafka).start()) {
                log.await("retrying in the background");
                List.of(1, 2, 3).forEach(kafka::startBroker);
                log.await("Opened the ports of the brokers");

                assertEquals(3, ports(KafkaConnection.to(local(port + 3))).size());
                assertEquals(local(port + 3), proxy.broker(3).address());
            }
        }
    }

    @Test
    void aPortThatWasInUseOpensOnceItIsFree() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka = cluster().start()) {
            ServerSocket taken = new ServerSocket(port + 1, 1, LOOPBACK);
            try (taken;
                    KafkaProxy proxy =
                            onFixedPort(kafka).brokerPorts(id -> port + id).start()) {
                log.await("retrying in the background");
                taken.close();
                log.await("Opened the ports of the brokers");

                assertEquals(3, ports(KafkaConnection.to(local(port + 1))).size());
                assertEquals(local(port + 1), proxy.broker(1).address());
            }
        }
    }

    @Test
    void warnsIfSaslPassesThroughAndNoBrokerIsNamed() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka =
                        cluster().sasl(SaslUsers.of(Map.of("alice", "secret"))).start();
                KafkaProxy proxy = onFixedPort(kafka).start()) {
            log.await("Name the brokers with KafkaProxyBuilder.broker");

            assertEquals(List.of(), log.containing("retrying in the background"));
            assertEquals(
                    3,
                    ports(KafkaConnection.to(proxy.address()).sasl(SaslLogin.plain("alice", "secret")))
                            .size());
        }
    }

    @Test
    void namedBrokersHaveTheirPortsAtTheStart() throws Exception {
        try (MockBroker kafka =
                cluster().sasl(SaslUsers.of(Map.of("alice", "secret"))).start()) {
            List<String> brokers = List.of(kafka.address().split(",", -1));
            // Broker 3 is not named, like one that was added later.
            try (KafkaProxy proxy = onFixedPort(kafka)
                    .broker(2, brokers.get(1))
                    .broker(1, brokers.get(0))
                    .start()) {
                CompletableFuture<String> upstream = new CompletableFuture<>();
                proxy.exchanges()
                        .listen(exchange -> upstream.complete(exchange.broker().orElseThrow()));
                assertEquals(
                        Map.of(1, port + 1, 2, port + 2, 3, port + 3),
                        ports(KafkaConnection.to(local(port + 2)).sasl(SaslLogin.plain("alice", "secret"))));
                assertEquals(brokers.get(1), upstream.get(60, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void theStartFailsAndReleasesItsPortsIfThatOfANamedBrokerIsInUse() throws Exception {
        try (MockBroker kafka = cluster().start();
                ServerSocket taken = new ServerSocket(port + 2, 1, LOOPBACK)) {
            KafkaProxyBuilder builder = onFixedPort(kafka).brokerPorts(id -> port + id);
            List<String> brokers = List.of(kafka.address().split(",", -1));
            builder.broker(1, brokers.get(0)).broker(2, brokers.get(1));

            String message = String.valueOf(
                    assertThrows(UncheckedIOException.class, builder::start).getMessage());
            assertTrue(message.contains(":" + taken.getLocalPort()), message);
            assertTrue(isFree(port) && isFree(port + 1));
            assertEquals(
                    "nodeId must not be negative, but was -1",
                    assertThrows(IllegalArgumentException.class, () -> builder.broker(-1, brokers.get(0)))
                            .getMessage());
        }
    }

    private static String local(int port) {
        return LOOPBACK.getHostAddress() + ":" + port;
    }

    @Test
    void portsFromNodeIdsNeedNoDiscovery() throws Exception {
        try (MockBroker kafka =
                cluster().sasl(SaslUsers.of(Map.of("alice", "secret"))).start()) {
            kafka.stopBroker(1);
            try (KafkaProxy proxy =
                    onFixedPort(kafka).brokerPorts(id -> port + 4 - id).start()) {
                assertEquals(
                        Map.of(2, port + 2, 3, port + 1),
                        ports(KafkaConnection.to(proxy.address()).sasl(SaslLogin.plain("alice", "secret"))));
            }
        }
    }

    @Test
    void aPortFromANodeIdIsNeverReplacedByAnother() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka = cluster().start();
                ServerSocket taken = new ServerSocket(port + 1, 1, LOOPBACK);
                KafkaProxy proxy =
                        onFixedPort(kafka).brokerPorts(id -> port + id).start();
                RawClient client = new RawClient(proxy.address())) {
            assertEquals(List.of(), client.add(1, METADATA).send().readUntilClosed());
            assertFalse(log.containing(":" + taken.getLocalPort()).isEmpty());
        }
    }

    @Test
    void anInvalidPortIsReported() throws Exception {
        try (CapturedLog log = new CapturedLog();
                MockBroker kafka = cluster().start();
                KafkaProxy proxy =
                        onFixedPort(kafka).brokerPorts(id -> 65_535 + id).start();
                RawClient client = new RawClient(proxy.address())) {
            assertEquals(List.of(), client.add(1, METADATA).send().readUntilClosed());
            assertFalse(log.containing("the port of broker 1 must be between 1 and 65535, but was 65536")
                    .isEmpty());
        }
    }

    private static MockBrokerBuilder cluster() {
        return MockBroker.builder().brokers(3).firstBrokerId(1);
    }

    private KafkaProxyBuilder onFixedPort(MockBroker kafka) {
        return KafkaProxy.builder(kafka.address()).address(new InetSocketAddress(LOOPBACK, port));
    }

    private static Map<Integer, Integer> ports(KafkaConnectionBuilder connection) throws Exception {
        try (KafkaConnection client = connection.open()) {
            return client.send(METADATA).get(60, TimeUnit.SECONDS).brokers().stream()
                    .collect(Collectors.toMap(
                            MetadataResponse.MetadataResponseBroker::nodeId,
                            MetadataResponse.MetadataResponseBroker::port));
        }
    }
}
