package dev.wirecord.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DescribeClusterRequest;
import dev.wirecord.kafka.DescribeClusterResponseBuilder;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.internal.transport.Endpoint;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.oracle.broker.KafkaBroker;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.support.Page;
import java.io.DataInputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own clients and a real broker, with the proxy between them. */
@Tag("slow")
class KafkaProxyTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static KafkaBroker broker;
    private KafkaProxy proxy;

    @BeforeAll
    static void startBroker() {
        broker = SharedBroker.get();
    }

    @BeforeEach
    void startProxy() {
        proxy = KafkaProxy.to(broker.bootstrapServers());
    }

    @AfterEach
    void stopProxy() {
        proxy.close();
    }

    @Test
    void clientsStayWithTheProxy() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", proxy.address()))) {
            Collection<Node> nodes = admin.describeCluster().nodes().get();

            assertEquals(1, nodes.size());
            assertEquals(
                    proxy.broker(1).address(),
                    nodes.iterator().next().host() + ":"
                            + nodes.iterator().next().port());
        }
    }

    @Test
    void aProducerTriesAgainAndTheRecordIsThereOnce() throws Exception {
        proxy.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);

        assertEquals(0, produce("retried", "hello").offset());

        assertEquals(List.of("hello"), consume("retried"));
        proxy.verify();
    }

    @Test
    void clientsNoticeThatMetadataFails() {
        proxy.on(MetadataRequest.class)
                .where(request -> request.topics() != null && !request.topics().isEmpty())
                .fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);

        Exception failure = assertThrows(Exception.class, () -> produce("forbidden", "hello"));

        assertInstanceOf(TopicAuthorizationException.class, failure.getCause());
        proxy.verify();
    }

    @Test
    void clientsNoticeThatAFetchFailsInTheMiddleOfASession() throws Exception {
        produce("closed", "hello");
        proxy.on(FetchRequest.class)
                .where(request -> request.sessionEpoch() > 1)
                .onCall(1)
                .fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);

        try (KafkaConsumer<String, String> consumer = consumer("closed")) {
            assertThrows(TopicAuthorizationException.class, () -> {
                long end = System.nanoTime() + LIMIT.toNanos();
                while (System.nanoTime() < end) {
                    consumer.poll(Duration.ofMillis(200));
                }
            });
        }
        proxy.verify();
    }

    @Test
    void theExampleOfTheManualWorks() throws Exception {
        String cluster = broker.bootstrapServers();
        // tag::manual[]
        try (KafkaProxy proxy = KafkaProxy.to(cluster)) {
            proxy.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
            runMyClient(proxy.address());
            proxy.verify();
        }
        // end::manual[]
        Page.read("reference/proxy.md").assertShowsExamplesOf(KafkaProxyTest.class);
    }

    private static void runMyClient(String address) throws Exception {
        produce(address, "example", "hello");
    }

    @ParameterizedTest
    @EnumSource
    void aLostConnectionDoesNotDoubleTheRecord(Moment moment) throws Exception {
        proxy.on(ProduceRequest.class).onCall(1).disconnect(moment);
        String topic = "lost-" + moment;

        produce(topic, "once");

        assertEquals(List.of("once"), consume(topic));
        proxy.verify();
    }

    @Test
    void aProducerGivesUpALateAnswerAndTheRecordIsThereOnce() throws Exception {
        proxy.on(ProduceRequest.class).onCall(1).delay(Duration.ofSeconds(3));

        produce("late", "once");

        assertTrue(proxy.exchanges().of(ProduceRequest.class).size() >= 2, "the producer has waited");
        assertEquals(List.of("once"), consume("late"));
        proxy.verify();
    }

    @Test
    void anAnswerCanBeGivenInTheBrokersPlace() throws Exception {
        proxy.on(DescribeClusterRequest.class)
                .answer(request -> new DescribeClusterResponseBuilder()
                        .clusterId("invented")
                        .build());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", proxy.address()))) {
            assertEquals("invented", admin.describeCluster().clusterId().get());
        }
        proxy.verify();
    }

    @Test
    void anAnswerCanBeChanged() throws Exception {
        proxy.on(DescribeClusterRequest.class)
                .change((request, response) -> DescribeClusterResponseBuilder.from(response)
                        .clusterId("changed")
                        .build());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", proxy.address()))) {
            assertEquals("changed", admin.describeCluster().clusterId().get());
        }
        proxy.verify();
    }

    /** As librdkafka and old clients ask; Kafka answers in version 0. */
    @Test
    void anUnknownVersionOfApiVersionsIsRejectedAndCounted() throws Exception {
        Endpoint start = Endpoint.parse(proxy.address());
        try (Socket client = new Socket(start.host(), start.port())) {
            byte[] apiVersions99 = HexFormat.of().parseHex("0000000b" + "0012" + "0063" + "00000007" + "ffff00");
            client.getOutputStream().write(apiVersions99);
            DataInputStream in = new DataInputStream(client.getInputStream());

            assertTrue(in.readInt() > 6);
            assertEquals(7, in.readInt());
            assertEquals(KafkaError.UNSUPPORTED_VERSION.code(), in.readShort());
        }
        assertEquals(1, proxy.undecoded());
    }

    @Test
    void largeAnswersPassWhileTheyArriveAndCanBeSeen() throws Exception {
        String large = "x".repeat(500_000);
        produce("streamed", large);

        assertEquals(List.of(large), consume("streamed"));
        assertTrue(proxy.exchanges().of(FetchRequest.class).stream()
                .flatMap(fetch -> fetch.response().stream())
                .flatMap(fetched -> fetched.responses().stream())
                .anyMatch(topic -> topic.partitions().get(0).records().buffer().remaining() > 500_000));
        assertEquals(0, proxy.undecoded());
    }

    @Test
    void aRuleThatNeverAppliedFailsTheTest() {
        proxy.on(ProduceRequest.class).onCall(1).fail(KafkaError.NOT_LEADER_OR_FOLLOWER);

        AssertionError idle = assertThrows(AssertionError.class, () -> proxy.verify());
        assertEquals(
                "Never applied: the rule for ProduceRequest, onCall(1), which has seen 0 requests", idle.getMessage());
        proxy.reset();
        proxy.verify();
    }

    private RecordMetadata produce(String topic, String value) throws Exception {
        return produce(proxy.address(), topic, value);
    }

    private static RecordMetadata produce(String address, String topic, String value) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "delivery.timeout.ms", 60_000, "request.timeout.ms", 1000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    /** What the topic holds to its end, read as a member of a group, so that the coordinator's address counts, too. */
    private List<String> consume(String topic) throws Exception {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(topic)) {
            Await.records(consumer, 1).forEach(record -> values.add(record.value()));
            // A second copy would come with the first, or with the next poll.
            consumer.poll(Duration.ofMillis(500)).forEach(record -> values.add(record.value()));
        }
        return values;
    }

    private KafkaConsumer<String, String> consumer(String topic) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                proxy.address(),
                "group.id",
                "readers-of-" + topic,
                "auto.offset.reset",
                "earliest");
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }
}
