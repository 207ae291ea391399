package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.raw.ClusterComparison;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real brokers behind a proxy, with Kafka's own clients. The comparison with the mock shares these brokers. */
@Tag("slow")
class ProxiedClusterTest {

    private static final int PARTITIONS = 3;

    private static final List<KafkaBroker> BROKERS = new ArrayList<>();
    private KafkaProxy proxy;

    @BeforeAll
    static void startBrokers() {
        BROKERS.add(KafkaBroker.start(ClusterComparison.BROKER_CONFIGS));
        // Starting takes seconds, so the other two start concurrently.
        CompletableFuture<KafkaBroker> third =
                CompletableFuture.supplyAsync(() -> BROKERS.get(0).join(3, ClusterComparison.BROKER_CONFIGS));
        BROKERS.add(BROKERS.get(0).join(2, ClusterComparison.BROKER_CONFIGS));
        BROKERS.add(third.join());
    }

    @AfterAll
    static void stopBrokers() {
        BROKERS.forEach(KafkaBroker::close);
    }

    @BeforeEach
    void startProxy() {
        proxy = KafkaProxy.to(
                BROKERS.stream().map(KafkaBroker::bootstrapServers).collect(Collectors.joining(",")));
    }

    @AfterEach
    void stopProxy() {
        proxy.close();
    }

    @Test
    void everyBrokerHasAPortOfItsOwnAndKeepsIt() throws Exception {
        Map<Integer, String> before = nodes();

        assertEquals(
                Map.of(
                        1, proxy.broker(1).address(),
                        2, proxy.broker(2).address(),
                        3, proxy.broker(3).address()),
                before);
        assertEquals(3, Set.copyOf(before.values()).size());
        assertEquals(before, nodes());
    }

    @Test
    void portsAndHostCanBeChosen() throws Exception {
        int first = Endpoint.parse(proxy.address()).port();
        proxy.close();
        proxy = KafkaProxy.builder(BROKERS.get(0).bootstrapServers())
                .address(new InetSocketAddress(InetAddress.getLoopbackAddress(), first))
                .advertisedHost("localhost")
                .start();

        assertEquals("localhost:" + first, proxy.address());
        for (String address : nodes().values()) {
            assertEquals("localhost", Endpoint.parse(address).host());
            assertTrue(Endpoint.parse(address).port() > first, address);
        }
    }

    @Test
    void nothingThatWasAcknowledgedIsLostWhenABrokerRestarts() throws Exception {
        create("restarted");
        Set<Integer> acknowledged = new TreeSet<>();
        try (KafkaProducer<Integer, Integer> producer = producer()) {
            acknowledged.addAll(produce(producer, "restarted", 0, 1000));
            BROKERS.get(1).stop();
            acknowledged.addAll(produce(producer, "restarted", 1000, 2000));
            BROKERS.get(1).restart();
            acknowledged.addAll(produce(producer, "restarted", 2000, 3000));
        }

        assertEquals(3000, acknowledged.size());
        assertEquals(List.copyOf(acknowledged), consume("restarted", acknowledged.size()));
    }

    @Test
    void aBrokerThatRefusesConnectionsIsGoneForClientsAndReturns() throws Exception {
        create("refused");
        nodes();
        proxy.broker(2).refuse();
        Endpoint port = Endpoint.parse(proxy.broker(2).address());
        assertThrows(ConnectException.class, () -> new Socket(port.host(), port.port()).close());

        try (KafkaProducer<Integer, Integer> producer = producer()) {
            List<Future<RecordMetadata>> sent = send(producer, "refused", 0, 300);
            proxy.await(ProduceRequest.class, Duration.ofSeconds(60));
            proxy.broker(2).restore();

            assertEquals(300, acknowledged(sent, 0).size());
        }
        assertEquals(300, consume("refused", 300).size());
    }

    @Test
    void aSilentBrokerGoesOnWithWhatItWasAsked() throws Exception {
        create("silent");
        try (KafkaProducer<Integer, Integer> producer = producer()) {
            produce(producer, "silent", 0, 30);
            for (int id = 1; id <= 3; id++) {
                proxy.broker(id).silence();
            }
            List<Future<RecordMetadata>> sent = send(producer, "silent", 30, 60);
            Thread.sleep(500);
            assertTrue(sent.stream().noneMatch(Future::isDone), "somebody has answered");
            for (int id = 1; id <= 3; id++) {
                proxy.broker(id).restore();
            }

            assertEquals(30, acknowledged(sent, 30).size());
        }
        assertEquals(60, consume("silent", 60).size());
    }

    @Test
    void aSlowBrokerTakesItsTime() throws Exception {
        nodes();
        Duration delay = Duration.ofMillis(300);
        for (int id = 1; id <= 3; id++) {
            proxy.broker(id).slowDown(delay);
        }
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", proxy.broker(1).address()))) {
            long start = System.nanoTime();
            admin.listTopics().names().get();

            assertTrue(System.nanoTime() - start >= delay.toNanos());
        }
    }

    /** Runs after the other tests, because a failure can leave brokers stopped. */
    @Nested
    class MockAgrees {

        @Test
        void whileBrokersStopAndReturn() throws Exception {
            ClusterComparison.run(BROKERS);
        }
    }

    private Map<Integer, String> nodes() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", proxy.address()))) {
            Map<Integer, String> nodes = new TreeMap<>();
            for (Node node : admin.describeCluster().nodes().get()) {
                nodes.put(node.id(), node.host() + ":" + node.port());
            }
            return nodes;
        }
    }

    private void create(String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", proxy.address()))) {
            NewTopic replicated =
                    new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(replicated)).all().get();
        }
    }

    private KafkaProducer<Integer, Integer> producer() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                proxy.address(),
                "acks",
                "all",
                "reconnect.backoff.max.ms",
                200,
                "retry.backoff.max.ms",
                100,
                "linger.ms",
                1);
        return new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer());
    }

    private static Set<Integer> produce(KafkaProducer<Integer, Integer> producer, String topic, int from, int to)
            throws Exception {
        return acknowledged(send(producer, topic, from, to), from);
    }

    private static List<Future<RecordMetadata>> send(
            KafkaProducer<Integer, Integer> producer, String topic, int from, int to) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sent.add(producer.send(new ProducerRecord<>(topic, i % PARTITIONS, i, i)));
        }
        return sent;
    }

    private static Set<Integer> acknowledged(List<Future<RecordMetadata>> sent, int from)
            throws InterruptedException, ExecutionException {
        Set<Integer> values = new TreeSet<>();
        for (int i = 0; i < sent.size(); i++) {
            sent.get(i).get();
            values.add(from + i);
        }
        return values;
    }

    /** All values of a topic, in their order, each as often as it is there. */
    private List<Integer> consume(String topic, int count) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", proxy.address(), "auto.offset.reset", "earliest");
        List<Integer> values = new ArrayList<>();
        try (KafkaConsumer<Integer, Integer> consumer =
                new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
            List<TopicPartition> partitions = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new TopicPartition(topic, i));
            }
            consumer.assign(partitions);
            Await.records(consumer, count).forEach(record -> values.add(record.value()));
            // A second copy would come with the next poll.
            consumer.poll(Duration.ofMillis(500)).forEach(record -> values.add(record.value()));
        }
        return values.stream().sorted().toList();
    }
}
