package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.oracle.broker.KafkaBroker;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tenant's share group rejects a masked record, and a real broker writes the dead letter. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class DeadLetterQueueTest {

    // The first config is the one that the sample's README advises.
    private static final Map<String, String> BROKER_CONFIG = Map.of(
            "errors.deadletterqueue.topic.name.prefix", "",
            "group.share.heartbeat.interval.ms", "200",
            "group.share.min.heartbeat.interval.ms", "200");

    @Test
    void aDeadLetterAndItsOwnDeadLetterAreMasked() throws Exception {
        try (KafkaBroker broker = KafkaBroker.start(BROKER_CONFIG);
                Gateway gateway = new Gateway(
                        new InetSocketAddress("127.0.0.1", 0),
                        List.of(new Gateway.Route(0, 1, broker.address())),
                        KeyStores.SHARED.context("gateway"),
                        Main.filters())) {
            Clients operator = Clients.direct(broker.bootstrapServers());
            Clients tenant = Clients.tenant("a", KeyStores.SHARED, gateway.bootstrapServers());
            createTopic(tenant, "payments", Map.of());
            operator.send("a.payments", "card 1234");

            reject(tenant, "payments", "dlq.first");
            reject(tenant, "dlq.first", "dlq.second");

            assertEquals(List.of("card 1234"), read(operator, "a.dlq.second"));
            assertEquals(List.of("card ****"), read(tenant, "dlq.first"));
            assertEquals(List.of("card ****"), read(tenant, "dlq.second"));
        }
    }

    /** Rejects the record of a topic in a new share group, which has a new dead-letter topic. */
    private static void reject(Clients tenant, String topic, String deadLetterTopic) throws Exception {
        String group = "readers-of-" + topic;
        createTopic(tenant, deadLetterTopic, Map.of("errors.deadletterqueue.group.enable", "true"));
        try (Admin admin = tenant.admin()) {
            List<AlterConfigOp> configs = List.of(
                    set("share.auto.offset.reset", "earliest"),
                    set("errors.deadletterqueue.topic.name", deadLetterTopic),
                    set("errors.deadletterqueue.copy.record.enable", "true"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), configs))
                    .all()
                    .get();
        }
        try (KafkaShareConsumer<String, String> consumer =
                tenant.with("share.acknowledgement.mode", "explicit").shareConsumer(group)) {
            consumer.subscribe(List.of(topic));
            Clients.await("the record of " + topic, () -> {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(50));
                records.forEach(record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
                return !records.isEmpty();
            });
            consumer.commitSync();
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private static void createTopic(Clients owner, String name, Map<String, String> configs) throws Exception {
        try (Admin admin = owner.admin()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                    .all()
                    .get();
        }
    }

    private static List<String> read(Clients reader, String topic) throws Exception {
        try (KafkaConsumer<String, String> consumer = reader.consumer("inspection")) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return Clients.poll(consumer::poll, 1);
        }
    }
}
