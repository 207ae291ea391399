package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockTopic;
import dev.wirecord.net.filter.Filter;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import jdk.net.ExtendedSocketOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gateway's transport, between kafka-clients and a mock cluster of three brokers. */
class GatewayTest {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);
    private static final String SESSION_TICKETS = "jdk.tls.server.enableSessionTicketExtension";

    // Request frames with the client id "app".
    private static final String API_VERSIONS = "0000000d 0012 0000 00000001 0003617070";
    private static final String PRODUCE_WITH_ACKS_ZERO =
            "00000019 0000 0003 00000001 0003617070 ffff 0000 00007530 00000000";

    private final MockBroker cluster = MockBroker.builder().brokers(3).start();
    private final List<Gateway.Route> routes = routes(cluster);

    private static List<Gateway.Route> routes(MockBroker cluster) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.address()))) {
            return admin.describeCluster().nodes().toCompletionStage().toCompletableFuture().join().stream()
                    .map(node -> new Gateway.Route(0, node.id(), new InetSocketAddress(node.host(), node.port())))
                    .toList();
        }
    }

    private static KafkaProducer<String, String> producer(Gateway gateway, String acks) {
        Map<String, Object> config = Map.of("bootstrap.servers", gateway.bootstrapServers(), "acks", acks);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void requestsForEveryBrokerPassTheFilters() throws Exception {
        cluster.topic("orders").create(3);
        Set<Integer> brokers = ConcurrentHashMap.newKeySet();
        Filter observer = (request, context, next) -> {
            if (request.apiKey() == ApiKeys.PRODUCE) {
                brokers.add(context.brokerId().orElseThrow());
            }
            return next.send(request);
        };
        try (Gateway gateway = new Gateway(ANY_PORT, routes, null, List.of(observer));
                KafkaProducer<String, String> producer = producer(gateway, "all")) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, null, "x".repeat(500_000)))
                        .get(30, TimeUnit.SECONDS);
            }
        }
        assertEquals(3, brokers.size());
        assertEquals(3, cluster.topic("orders").records().size());
    }

    @Test
    void recordsWithoutAcksArriveAfterTheProducerHasClosed() {
        cluster.topic("orders").create(3);
        try (Gateway gateway = new Gateway(ANY_PORT, routes, null, List.of())) {
            try (KafkaProducer<String, String> producer = producer(gateway, "0")) {
                for (int i = 0; i < 5000; i++) {
                    producer.send(new ProducerRecord<>("orders", "x".repeat(1000)));
                }
            }
            assertEquals(
                    5000,
                    cluster.topic("orders").await(5000, Duration.ofSeconds(30)).size());
        }
    }

    @Test
    void bootstrapsPastBrokersThatAreDown() {
        cluster.stopBroker(routes.get(0).brokerId());
        cluster.stopBroker(routes.get(1).brokerId());
        Filter noDeletion = (request, context, next) -> request.apiKey() == ApiKeys.DELETE_TOPICS
                ? context.reject(KafkaError.POLICY_VIOLATION)
                : next.send(request);
        cluster.topic("orders").create(1);
        try (Gateway gateway = new Gateway(ANY_PORT, routes, null, List.of(noDeletion));
                Admin admin = Admin.create(Map.of("bootstrap.servers", gateway.bootstrapServers()))) {
            ExecutionException rejection = assertThrows(
                    ExecutionException.class,
                    () -> admin.deleteTopics(List.of("orders")).all().get(30, TimeUnit.SECONDS));
            assertInstanceOf(PolicyViolationException.class, rejection.getCause());
        }
        assertTrue(cluster.topic("orders").exists());
    }

    @Test
    void neverRevealsABrokerWithoutARoute() throws IOException {
        Gateway.Route added = routes.get(2);
        try (Gateway gateway = new Gateway(ANY_PORT, routes.subList(0, 2), null, List.of());
                ServerSocket otherService = new ServerSocket()) {
            var advertised = metadata(gateway).brokers().stream()
                    .filter(broker -> broker.nodeId() == added.brokerId())
                    .findFirst()
                    .orElseThrow();
            assertEquals(ANY_PORT.getHostString(), advertised.host());
            assertNotEquals(added.broker().getPort(), advertised.port());
            InetSocketAddress address = new InetSocketAddress(advertised.host(), advertised.port());
            assertThrows(
                    ConnectException.class, () -> SocketChannel.open(address).close());
            assertThrows(BindException.class, () -> otherService.bind(address));
        }
    }

    @Test
    void aMissingRouteDelaysOnlyThatBrokersPartitions() throws Exception {
        MockTopic orders = cluster.topic("orders").create(2);
        orders.moveLeader(0, routes.get(0).brokerId());
        orders.moveLeader(1, routes.get(2).brokerId());
        try (Gateway gateway = new Gateway(ANY_PORT, routes.subList(0, 2), null, List.of());
                KafkaProducer<String, String> producer = producer(gateway, "all")) {
            Future<?> delayed = producer.send(new ProducerRecord<>("orders", 1, null, "delayed"));
            producer.send(new ProducerRecord<>("orders", 0, null, "routed")).get(30, TimeUnit.SECONDS);
            assertFalse(delayed.isDone());
            orders.moveLeader(1, routes.get(1).brokerId());
            delayed.get(30, TimeUnit.SECONDS);
        }
        assertEquals(2, orders.records().size());
    }

    @Test
    void throttlesTheWarningAboutAMissingRoute() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(Gateway.class.getName());
        log.setFilter(record -> warnings.add(record.getMessage()));
        try (Gateway gateway = new Gateway(ANY_PORT, routes.subList(0, 2), null, List.of())) {
            assertEquals(0, failedBootstraps(gateway, 5));
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0)
                .startsWith("No route for broker " + routes.get(2).brokerId()));
    }

    @Test
    void eachOutageFailsOneBootstrapAndTheBrokerIsUsedAgain() throws Exception {
        Gateway.Route route = routes.get(0);
        try (Gateway gateway = new Gateway(ANY_PORT, routes, null, List.of())) {
            for (int outage = 0; outage < 2; outage++) {
                cluster.stopBroker(route.brokerId());
                assertEquals(1, failedBootstraps(gateway, 30));
                cluster.startBroker(route.brokerId());
                AtomicBoolean used = new AtomicBoolean();
                cluster.on(MetadataRequest.class)
                        .whereWithContext(
                                (request, context) -> context.brokerId().orElseThrow() == route.brokerId())
                        .runBefore(request -> used.set(true));
                Clients.await("a bootstrap from the restarted broker", () -> {
                    metadata(gateway);
                    return used.get();
                });
            }
        }
    }

    @Test
    void triesAllBrokersIfAllAreDown() {
        try (Gateway gateway = new Gateway(ANY_PORT, routes, null, List.of())) {
            routes.forEach(route -> cluster.stopBroker(route.brokerId()));
            assertEquals(6, failedBootstraps(gateway, 6));
            routes.forEach(route -> cluster.startBroker(route.brokerId()));
            assertEquals(0, failedBootstraps(gateway, 6));
        }
    }

    /** A load balancer or sidecar accepts connections for a broker that is down. */
    @Test
    void skipsABrokerThatClosesWithoutAResponse() throws IOException {
        try (ServerSocket broker = silentBroker();
                Gateway gateway = gatewayWithFirstBroker(broker);
                Socket client = send(gateway, API_VERSIONS)) {
            broker.accept().close();
            assertEquals(-1, client.getInputStream().read());
            assertEquals(0, failedBootstraps(gateway, 6));
        }
    }

    @Test
    void skipsABrokerThatHangs() throws IOException {
        try (ServerSocket broker = silentBroker();
                Gateway gateway = gatewayWithFirstBroker(broker)) {
            send(gateway, API_VERSIONS).close();
            try (Socket relayed = broker.accept();
                    Socket healthCheck = broker.accept()) {
                assertTrue(readRequest(relayed).endsWith("app"));
                awaitClose(healthCheck);
                assertEquals(0, failedBootstraps(gateway, 6));
            }
        }
    }

    @Test
    void aClientThatDisconnectsDoesNotMarkABrokerDown() throws IOException {
        try (ServerSocket broker = silentBroker();
                Gateway gateway = gatewayWithFirstBroker(broker)) {
            send(gateway, PRODUCE_WITH_ACKS_ZERO).close();
            // The relay waits for its session check, so the broker has to pass a health check meanwhile.
            try (Socket relayed = broker.accept();
                    Socket healthCheck = broker.accept()) {
                readRequest(healthCheck);
                healthCheck.getOutputStream().write(HexFormat.of().parseHex("0000000400000000"));
                awaitClose(relayed);
            }
            // Round robin gives one of two clients to the silent broker, which has passed no further health check.
            send(gateway, API_VERSIONS).close();
            send(gateway, API_VERSIONS).close();
            try (Socket first = broker.accept();
                    Socket second = broker.accept()) {
                assertTrue((readRequest(first) + readRequest(second)).contains("app"));
            }
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void enablesTcpKeepaliveOnBothSides() throws Exception {
        try (ServerSocket broker = silentBroker();
                Gateway gateway = gatewayWithFirstBroker(broker);
                Socket client = send(gateway, API_VERSIONS);
                Socket relayed = broker.accept()) {
            Clients.await("keepalive to the client", () -> peerHasKeepaliveTimer(client));
            Clients.await("keepalive to the broker", () -> peerHasKeepaliveTimer(relayed));
        }
    }

    /** Searches the kernel's socket tables, in which state 01 is ESTABLISHED and timer 02 is keepalive. */
    private static boolean peerHasKeepaliveTimer(Socket socket) throws IOException {
        int systemIdleSeconds = socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE);
        int idleSeconds = systemIdleSeconds == 7200 ? 60 : systemIdleSeconds;
        Pattern row =
                Pattern.compile(":%04X \\w+:%04X 01 \\S+ 02:(\\w+)".formatted(socket.getPort(), socket.getLocalPort()));
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            Matcher timer = row.matcher(Files.exists(table) ? Files.readString(table) : "");
            if (timer.find()) {
                long secondsLeft = Long.parseLong(timer.group(1), 16) / 100;
                assertTrue(secondsLeft <= idleSeconds, "the first probe is due in " + secondsLeft + " s");
                return true;
            }
        }
        return false;
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, true", "TLSv1.2, false", "TLSv1.3, true", "TLSv1.3, false"})
    void eachNewConnectionChecksTheClientCertificate(String protocol, String usesTickets) throws Exception {
        KeyStores stores = KeyStores.SHARED;
        // Each new context reads the property.
        System.setProperty(SESSION_TICKETS, usesTickets);
        SSLContext tls = stores.context("gateway");
        System.clearProperty(SESSION_TICKETS);
        SSLContext removed = stores.init(SSLContext.getInstance(protocol), "a", stores.trusted());
        SSLContext renewed = stores.init(SSLContext.getInstance(protocol), "a", stores.trusted());
        try (Gateway gateway = new Gateway(ANY_PORT, routes, tls, List.of())) {
            String address = gateway.bootstrapServers();
            assertTrue(connects(address, removed));
            assertTrue(connects(address, renewed));
            stores.init(tls, "gateway", stores.keys("b"));

            assertFalse(connects(address, removed));
            assertTrue(connects(address, stores.init(renewed, "b", stores.trusted())));
        }
    }

    /** A hosts file stands in for DNS, and a port with a full backlog for an address that drops packets. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void movesToTheNextAddressOfABrokerAndKeepsIt(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 broker.test\n127.0.0.1 broker.test\n");
        int port = routes.get(0).broker().getPort();
        Gateway.Route route =
                new Gateway.Route(0, routes.get(0).brokerId(), InetSocketAddress.createUnresolved("broker.test", port));
        SSLContext tls = KeyStores.SHARED.context("a");
        try (ServerSocket dead = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.2"));
                MainProcess gateway = MainProcess.start(
                        "next-address", List.of(route), "-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0")) {
            fillBacklog(dead);

            assertFalse(connects(gateway.bootstrapServers(), tls));
            Clients.await("the second address", () -> connects(gateway.bootstrapServers(), tls));

            Path rotated =
                    Files.writeString(directory.resolve("rotated"), "127.0.0.1 broker.test\n127.0.0.2 broker.test\n");
            Files.move(rotated, hosts, StandardCopyOption.ATOMIC_MOVE);
            assertTrue(connects(gateway.bootstrapServers(), tls));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void waitsLongerForTheOnlyAddressOfABroker() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 1, ANY_PORT.getAddress());
                Gateway gateway = gatewayWithFirstBroker(busy)) {
            fillBacklog(busy);
            try (Socket client = send(gateway, API_VERSIONS)) {
                client.setSoTimeout(6000);
                assertThrows(SocketTimeoutException.class, client.getInputStream()::read);
            }
        }
    }

    /** Makes a port with a backlog of 1 drop connection attempts. Linux queues two connections, even closed ones. */
    private static void fillBacklog(ServerSocket port) throws IOException {
        for (int i = 0; i < 2; i++) {
            try (Socket socket = new Socket()) {
                socket.connect(port.getLocalSocketAddress(), 30_000);
            }
        }
    }

    /** Returns false if the gateway closes the connection, and fails if it hangs. */
    private static boolean connects(String address, SSLContext tls) {
        try {
            KafkaConnection.to(address)
                    .tls(tls)
                    .connectTimeout(Duration.ofSeconds(25))
                    .open()
                    .close();
            return true;
        } catch (UncheckedIOException e) {
            assertFalse(e.getCause() instanceof SocketTimeoutException, e::toString);
            return false;
        }
    }

    private static MetadataResponse metadata(Gateway gateway) {
        try (KafkaConnection client = KafkaConnection.open(gateway.bootstrapServers())) {
            return client.send(new MetadataRequestBuilder().build()).join();
        }
    }

    /** Starts clients that do not retry, one at a time. */
    private static int failedBootstraps(Gateway gateway, int clients) {
        int failures = 0;
        for (int i = 0; i < clients; i++) {
            try {
                metadata(gateway);
            } catch (UncheckedIOException | CompletionException e) {
                failures++;
            }
        }
        return failures;
    }

    private static ServerSocket silentBroker() throws IOException {
        ServerSocket broker = new ServerSocket(0, 50, ANY_PORT.getAddress());
        broker.setSoTimeout(30_000);
        return broker;
    }

    private Gateway gatewayWithFirstBroker(ServerSocket broker) {
        Gateway.Route first = new Gateway.Route(0, 99, (InetSocketAddress) broker.getLocalSocketAddress());
        return new Gateway(ANY_PORT, List.of(first, routes.get(0)), null, List.of());
    }

    private static Socket send(Gateway gateway, String frame) throws IOException {
        Socket client = new Socket(
                ANY_PORT.getAddress(),
                URI.create("//" + gateway.bootstrapServers()).getPort());
        client.setSoTimeout(30_000);
        client.getOutputStream().write(HexFormat.of().parseHex(frame.replace(" ", "")));
        return client;
    }

    private static String readRequest(Socket socket) throws IOException {
        socket.setSoTimeout(30_000);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
    }

    private static void awaitClose(Socket socket) throws IOException {
        socket.setSoTimeout(60_000);
        socket.getInputStream().readAllBytes();
    }
}
