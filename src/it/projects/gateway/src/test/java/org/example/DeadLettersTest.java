package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.net.MockBroker;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tenant cannot read unmasked values from the dead-letter topic of its share group. */
class DeadLettersTest {

    private final MockBroker broker = MockBroker.start();

    private Gateway gateway;
    private Clients tenant;

    @BeforeEach
    void start() throws Exception {
        try (Admin admin = Clients.direct(broker.address()).admin()) {
            Node node = admin.describeCluster().nodes().get().iterator().next();
            gateway = new Gateway(
                    new InetSocketAddress("127.0.0.1", 0),
                    List.of(new Gateway.Route(0, node.id(), new InetSocketAddress(node.host(), node.port()))),
                    KeyStores.SHARED.context("gateway"),
                    Main.filters());
        }
        tenant = Clients.tenant("a", KeyStores.SHARED, gateway.bootstrapServers());
    }

    @AfterEach
    void stop() {
        gateway.close();
        broker.close();
    }

    @Test
    void masksTheDeadLettersThatCanBeFromTheMaskedTopic() throws Exception {
        // The mock writes no dead letters, so these have the header that Kafka 4.4 adds.
        broker.topic("a.dlq.jobs")
                .create(1)
                .produce(null, "card 1234", Map.of("__dlq.errors.topic", "a.payments"))
                .produce(null, "copy 1234", Map.of("__dlq.errors.topic", "a.dlq.first"))
                .produce(null, "order 1234", Map.of("__dlq.errors.topic", "a.orders"))
                .produce(null, "plain 1234");

        try (KafkaConsumer<String, String> consumer = tenant.consumer("readers")) {
            consumer.assign(List.of(new TopicPartition("dlq.jobs", 0)));

            assertEquals(
                    List.of("card ****", "copy ****", "order 1234", "plain 1234"), Clients.poll(consumer::poll, 4));
        }
    }

    @Test
    void rejectsADeadLetterTopicThatWouldNotBeMasked() throws Exception {
        try (Admin admin = tenant.admin()) {
            assertEquals(PolicyViolationException.class, failure(admin, "jobs"));
            // The request reaches the mock, which does not support dead-letter queues.
            assertEquals(InvalidConfigurationException.class, failure(admin, "dlq.jobs"));
            // An empty name disables the dead-letter queue.
            setDeadLetterTopic(admin, "");
        }
    }

    private static Class<?> failure(Admin admin, String topic) {
        return assertThrows(ExecutionException.class, () -> setDeadLetterTopic(admin, topic))
                .getCause()
                .getClass();
    }

    private static void setDeadLetterTopic(Admin admin, String topic) throws Exception {
        ConfigEntry config = new ConfigEntry("errors.deadletterqueue.topic.name", topic);
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                        List.of(new AlterConfigOp(config, AlterConfigOp.OpType.SET))))
                .all()
                .get(60, TimeUnit.SECONDS);
    }
}
