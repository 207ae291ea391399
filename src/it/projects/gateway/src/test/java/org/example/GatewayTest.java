package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.filter.Filter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The gateway's transport, between kafka-clients and a mock cluster of three brokers. */
class GatewayTest {

    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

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
    void neverRevealsABrokerWithoutARoute() {
        try (Gateway gateway = new Gateway(ANY_PORT, routes.subList(0, 2), null, List.of());
                KafkaConnection client = KafkaConnection.open(gateway.bootstrapServers())) {
            CompletionException failure =
                    assertThrows(CompletionException.class, client.send(new MetadataRequestBuilder().build())::join);
            assertInstanceOf(IOException.class, failure.getCause());
            assertTrue(failure.getMessage().contains("the broker closed it"), failure.getMessage());
        }
    }
}
