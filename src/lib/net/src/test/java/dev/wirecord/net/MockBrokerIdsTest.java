package dev.wirecord.net;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.net.clients.Await;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MockBrokerIdsTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1001})
    void brokersHaveConsecutiveIdsInTheOrderOfTheirAddresses(int first) throws Exception {
        try (MockBroker kafka =
                        MockBroker.builder().brokers(2).firstBrokerId(first).start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
            String[] addresses = kafka.address().split(",", -1);

            assertEquals(
                    Map.of(first, addresses[0], first + 1, addresses[1]),
                    admin.describeCluster().nodes().get().stream()
                            .collect(Collectors.toMap(Node::id, node -> node.host() + ":" + node.port())));
            assertEquals(first, admin.describeCluster().controller().get().id());
            assertEquals(
                    "broker must be one of " + List.of(first, first + 1) + ", but was " + (first + 2),
                    failure(() -> kafka.stopBroker(first + 2)));
        }
    }

    @Test
    void clientsUseBrokerZeroAndFailOver() throws Exception {
        try (MockBroker kafka = MockBroker.builder().brokers(2).firstBrokerId(0).start()) {
            kafka.moveGroup("shop", 0);
            Map<String, Object> configs =
                    Map.of("bootstrap.servers", kafka.address(), "group.id", "shop", "auto.offset.reset", "earliest");
            try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
                    var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
                producer.send(new ProducerRecord<>("orders", "first")).get();
                consumer.subscribe(List.of("orders"));
                assertEquals("first", Await.records(consumer, 1).get(0).value());
                assertEquals(0, kafka.topic("orders").leader(0));

                kafka.stopBroker(0);
                producer.send(new ProducerRecord<>("orders", "second")).get();

                assertEquals("second", Await.records(consumer, 1).get(0).value());
                assertEquals(1, kafka.topic("orders").leader(0));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.id", "broker.id"})
    void aConfigSetsTheIdOfASingleBroker(String name) throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
        try (MockBroker kafka = MockBroker.builder().config(name, "0").start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
            assertEquals(
                    "0",
                    requireNonNull(admin.describeConfigs(List.of(broker))
                                    .values()
                                    .get(broker))
                            .get()
                            .get(name)
                            .value());
        }
    }

    @Test
    void aSuccessfulShareFetchDoesNotRedirectToBrokerZero() throws Exception {
        try (MockBroker kafka = MockBroker.builder().firstBrokerId(0).start();
                KafkaConnection client = MockRequests.connect(kafka, 1, "client")) {
            UUID topicId = client.send(MockRequests.autoCreate("orders"))
                    .get()
                    .topics()
                    .get(0)
                    .topicId();
            client.send(MockRequests.joinShareGroup("workers", "member", "orders"))
                    .get();

            ShareFetchResponse response = client.send(MockRequests.shareFetch("workers", "member", topicId))
                    .get();

            assertEquals(0, response.responses().get(0).partitions().get(0).errorCode());
            assertEquals(List.of(), response.nodeEndpoints());
        }
    }

    @Test
    void invalidIdsAreRejected() {
        assertEquals(
                "firstBrokerId must not be negative, but was -1",
                failure(() -> MockBroker.builder().firstBrokerId(-1)));
        assertEquals(
                "the first of 2 broker ids must be at most 2147483646, but was 2147483647",
                failure(MockBroker.builder().brokers(2).firstBrokerId(Integer.MAX_VALUE)::start));
        assertEquals(
                "node.id must be the id of the broker (0), but was 1",
                failure(MockBroker.builder().config("node.id", "1").firstBrokerId(0)::start));
    }

    private static String failure(Executable call) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, call).getMessage());
    }
}
