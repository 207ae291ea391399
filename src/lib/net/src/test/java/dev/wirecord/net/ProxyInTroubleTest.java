package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.transport.Acceptor;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.internal.transport.ListenerConfig;
import dev.wirecord.net.rule.Moment;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients and brokers do that a proxy has to survive, with Kafka's own clients where they decide. */
@Tag("slow")
class ProxyInTroubleTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** ApiVersions in version 0, with the correlation id 7 and without a client id. */
    private static final byte[] API_VERSIONS = HexFormat.of().parseHex("0000000a" + "0012" + "0000" + "00000007ffff");

    private MockBroker kafka;
    private KafkaProxy proxy;

    @BeforeEach
    void start() {
        kafka = MockBroker.builder().brokers(2).start();
        proxy = KafkaProxy.to(kafka.address());
    }

    @AfterEach
    void stop() {
        proxy.close();
        kafka.close();
    }

    @ParameterizedTest
    @EnumSource
    void aConnectionBreaksAlsoAtRequestsWithoutAnAnswer(Moment moment) throws Exception {
        proxy.on(ProduceRequest.class).onCall(2).disconnect(moment);
        try (KafkaProducer<String, String> producer = producer("0")) {
            producer.send(new ProducerRecord<>("orders", 0, null, "first")).get();
            double closedBefore = metric(producer, "connection-close-total");
            producer.send(new ProducerRecord<>("orders", 0, null, "second")).get();
            Await.until("the producer to notice", () -> metric(producer, "connection-close-total") > closedBefore);
            producer.send(new ProducerRecord<>("orders", 0, null, "third")).get();
        }
        assertTrue(
                proxy.exchanges()
                        .await(() -> proxy.exchanges().of(ProduceRequest.class).size() == 3, LIMIT),
                "three requests");
        List<String> clients = proxy.exchanges().of(ProduceRequest.class).stream()
                .map(RecordedExchange::client)
                .toList();

        assertEquals(3, clients.size());
        assertEquals(clients.get(0), clients.get(1));
        assertTrue(!clients.get(1).equals(clients.get(2)), "the connection is still there");
        int lost = moment == Moment.BEFORE_HANDLING ? 1 : 0;
        assertTrue(proxy.exchanges().await(() -> records() == 3 - lost, LIMIT), records() + " records");
    }

    private static double metric(KafkaProducer<?, ?> producer, String name) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().group().equals("producer-metrics"))
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (Double) metric.metricValue())
                .sum();
    }

    private int records() {
        return kafka.topic("orders").records().size();
    }

    /** The first call holds up the others, which so come to the proxy at once. */
    @Test
    void nothingIsHandledThatComesAfterABrokenConnection() throws Exception {
        try (KafkaProducer<String, String> producer = producer("1")) {
            producer.send(new ProducerRecord<>("orders", 0, null, "first")).get();
            proxy.on(ProduceRequest.class).onCall(1).delay(Duration.ofMillis(500));
            proxy.on(ProduceRequest.class).onCall(2).disconnect(Moment.BEFORE_HANDLING);
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (String value : List.of("held up", "broken", "later", "last")) {
                sent.add(producer.send(new ProducerRecord<>("orders", 0, null, value)));
                // Otherwise the next record could join this batch.
                Await.until("the request", () -> metric(producer, "record-send-total") > sent.size());
            }
            for (Future<RecordMetadata> each : sent) {
                each.get();
            }
        }
        assertEquals(
                List.of("broken", "last", "later"),
                kafka.topic("orders").records().stream()
                        .map(MockRecord::value)
                        .filter(value -> !value.equals("first") && !value.equals("held up"))
                        .sorted()
                        .toList());
    }

    /** The system gives a port to several connections, when they lead to different brokers. */
    @Test
    void twoConnectionsOfAClientCanHaveTheSameAddress() throws Exception {
        BlockingQueue<Exchange> over = new LinkedBlockingQueue<>();
        proxy.on(ApiVersionsRequest.class).onCall(1).delay(Duration.ofMillis(500));
        proxy.exchanges().listen(over::add);
        try (Socket first = new Socket()) {
            try (Socket second = new Socket()) {
                connect(first, 0, proxy.broker(1));
                connect(second, first.getLocalPort(), proxy.broker(2));
                first.getOutputStream().write(API_VERSIONS);
                Thread.sleep(100);
            }
            DataInputStream in = new DataInputStream(first.getInputStream());
            in.readNBytes(in.readInt());

            assertTrue(over.poll(LIMIT.toSeconds(), TimeUnit.SECONDS).answer().isPresent());
        }
    }

    private void connect(Socket client, int port, ProxiedBroker broker) throws IOException {
        try (KafkaConnection any = KafkaConnection.open(proxy.address())) {
            any.send(new MetadataRequestBuilder().build()).join();
        }
        client.setReuseAddress(true);
        client.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        client.connect(address(broker.address()));
    }

    private static InetSocketAddress address(String text) {
        Endpoint endpoint = Endpoint.parse(text);
        return new InetSocketAddress(endpoint.host(), endpoint.port());
    }

    @Test
    void clientsThatGaveUpABrokerAreForgotten() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                KafkaProxy other = KafkaProxy.to("127.0.0.1:" + hung.getLocalPort())) {
            try (Socket client = new Socket()) {
                client.connect(address(other.address()));
                client.getOutputStream().write(API_VERSIONS);
            }
            assertTrue(other.await(ApiVersionsRequest.class, LIMIT).response().isEmpty());
        }
    }

    /** A port whose queue is full takes as long as a host that is down. */
    @Test
    void clientsStartWhereABrokerAnswers() throws Exception {
        List<Socket> queue = new ArrayList<>();
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 3; i++) {
                queue.add(new Socket());
                try {
                    queue.get(i).connect(full.getLocalSocketAddress(), 100);
                } catch (SocketTimeoutException e) {
                    // Now it is full.
                }
            }
            proxy.close();
            proxy = KafkaProxy.to("127.0.0.1:" + full.getLocalPort() + "," + kafka.address());
            try (Admin admin = admin()) {
                assertEquals(
                        List.of(1, 2),
                        admin.describeCluster().nodes().get().stream()
                                .map(Node::id)
                                .sorted()
                                .toList());
            }
        } finally {
            for (Socket each : queue) {
                each.close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"16030100c2010000be0303", "474554202f20485454502f312e310d0a"})
    void clientsThatSpeakSomethingElseAreSentAway(String bytes) throws Exception {
        try (Socket client = new Socket()) {
            client.connect(address(proxy.address()));
            client.setSoTimeout((int) LIMIT.toMillis());
            client.getOutputStream().write(HexFormat.of().parseHex(bytes));

            assertEquals(-1, client.getInputStream().read());
        }
    }

    @Test
    void aClosedProxyKeepsNoPort() {
        ProxiedBroker broker = proxy.broker(1);
        proxy.close();

        assertThrows(RejectedExecutionException.class, broker::restore);
        assertThrows(ConnectException.class, () -> new Socket().connect(address(broker.address())));
    }

    /** As a system does that has no more threads, and then has some again. */
    @Test
    void aPortLivesOnWhenThereWasNoThreadForAClient() throws Exception {
        List<Integer> tasks = new ArrayList<>();
        Acceptor acceptor =
                Acceptor.start(ListenerConfig.LOCAL, client -> client.out().write(1), task -> {
                    tasks.add(tasks.size());
                    if (tasks.size() == 2) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    new Thread(task, "acceptor-test").start();
                });
        int[] said = IntStream.range(0, 2).map(i -> firstByte(acceptor)).toArray();
        acceptor.close();

        assertEquals(List.of(-1, 1), List.of(said[0], said[1]));
    }

    private static int firstByte(Acceptor acceptor) {
        try (Socket client = new Socket()) {
            client.connect(address(acceptor.address().toString()));
            client.setSoTimeout((int) LIMIT.toMillis());
            return client.getInputStream().read();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", proxy.address(), "retries", 0));
    }

    private KafkaProducer<String, String> producer(String acks) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", proxy.address(), "acks", acks, "enable.idempotence", false, "linger.ms", 0);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
