package org.example;

import static org.example.RealCluster.A;
import static org.example.RealCluster.B;
import static org.example.RealCluster.OPERATOR;
import static org.example.RealCluster.createTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.oracle.broker.FreePort;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two tenants run unmodified clients under the same names, through the gateway's filters. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class TenantsTest {

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void eachConsumesItsOwnRecords(String protocol) throws Exception {
        String name = "orders-" + protocol;
        createTopic(A, name);
        createTopic(B, name);
        A.send(name, "a0", "a1", "a2");
        B.with("compression.type", "gzip").send(name, "b0", "b1");
        try (KafkaConsumer<String, String> a =
                        A.with("group.protocol", protocol).consumer(name);
                KafkaConsumer<String, String> b =
                        B.with("group.protocol", protocol).consumer(name);
                Admin adminOfB = B.admin();
                Admin operator = OPERATOR.admin()) {
            a.subscribe(List.of(name));
            b.subscribe(List.of(name));

            assertEquals(List.of("a0", "a1", "a2"), Clients.poll(a::poll, 3));
            assertEquals(List.of("b0", "b1"), Clients.poll(b::poll, 2));
            a.commitSync();
            b.commitSync();

            assertEquals(2, committed(adminOfB, name));
            assertEquals(3, committed(operator, "a." + name));
            assertEquals(Set.of(name), assignedTopics(adminOfB, name));
            assertEquals(Set.of("b." + name), assignedTopics(operator, "b." + name));
        }
    }

    private static long committed(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private static Set<String> assignedTopics(Admin admin, String group) throws Exception {
        ConsumerGroupDescription description =
                admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        assertEquals(1, description.members().size());
        return description.members().iterator().next().assignment().topicPartitions().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
    }

    @Test
    @SuppressWarnings("removal") // a group without members has no consumer that could supply its metadata
    void theSameTransactionalIdDoesNotFenceTheOtherTenant() throws Exception {
        createTopic(A, "ledger");
        createTopic(B, "ledger");
        TopicPartition first = new TopicPartition("ledger", 0);
        try (KafkaProducer<String, String> a = A.with("transactional.id", "tx").producer();
                KafkaProducer<String, String> b =
                        B.with("transactional.id", "tx").producer();
                KafkaConsumer<String, String> readerOfA = A.consumer("ledger");
                KafkaConsumer<String, String> readerOfB = B.consumer("ledger");
                Admin adminOfB = B.admin()) {
            a.initTransactions();
            a.beginTransaction();
            a.send(new ProducerRecord<>("ledger", 0, null, "a committed")).get();
            a.sendOffsetsToTransaction(Map.of(first, new OffsetAndMetadata(7)), new ConsumerGroupMetadata("sums"));
            b.initTransactions();
            b.beginTransaction();
            b.send(new ProducerRecord<>("ledger", 0, null, "b aborted")).get();
            b.abortTransaction();
            a.commitTransaction();
            b.beginTransaction();
            b.send(new ProducerRecord<>("ledger", 0, null, "b committed")).get();
            b.commitTransaction();

            readerOfA.assign(List.of(first));
            readerOfB.assign(List.of(first));
            assertEquals(List.of("a committed"), Clients.poll(readerOfA::poll, 1));
            assertEquals(List.of("b committed"), Clients.poll(readerOfB::poll, 1));
            try (Admin adminOfA = A.admin()) {
                Clients.await("the committed offset", () -> committed(adminOfA, "sums") == 7);
            }
            assertEquals(0, committed(adminOfB, "sums"));
            assertEquals(
                    List.of("tx"),
                    adminOfB.listTransactions().all().get().stream()
                            .map(TransactionListing::transactionalId)
                            .toList());
        }
    }

    @Test
    void valuesAreMaskedInProduceFetchAndShareFetch() throws Exception {
        createTopic(A, "payments");
        A.send("payments", "card 1234");
        try (KafkaProducer<String, String> producer =
                OPERATOR.with("compression.type", "lz4").producer()) {
            producer.send(new ProducerRecord<>("a.payments", 1, null, "old 5678"))
                    .get();
        }
        try (KafkaConsumer<String, String> operator = OPERATOR.consumer("inspection");
                KafkaConsumer<String, String> consumer = A.consumer("billing");
                KafkaShareConsumer<String, String> shared = A.shareConsumer("queue");
                Admin admin = A.admin()) {
            ConfigEntry earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
            ConfigResource queue = new ConfigResource(ConfigResource.Type.GROUP, "queue");
            admin.incrementalAlterConfigs(Map.of(queue, List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            operator.subscribe(List.of("a.payments"));
            consumer.subscribe(List.of("payments"));
            shared.subscribe(List.of("payments"));

            assertEquals(List.of("card ****", "old 5678"), Clients.poll(operator::poll, 2));
            assertEquals(List.of("card ****", "old ****"), Clients.poll(consumer::poll, 2));
            assertEquals(List.of("card ****", "old ****"), Clients.poll(shared::poll, 2));
        }
    }

    @Test
    void theDeniedTopicIsHiddenAndOthersWork() throws Exception {
        createTopic(OPERATOR, "a.audit");
        createTopic(A, "news");
        try (Admin admin = A.admin()) {
            var described = admin.describeTopics(List.of("audit", "news")).topicNameValues();

            assertEquals(3, described.get("news").get().partitions().size());
            assertInstanceOf(
                    TopicAuthorizationException.class,
                    assertThrows(ExecutionException.class, described.get("audit")::get)
                            .getCause());
            assertInstanceOf(
                    TopicAuthorizationException.class,
                    assertThrows(ExecutionException.class, () -> A.send("audit", "x"))
                            .getCause());
            assertFalse(admin.listTopics().names().get().contains("audit"));
        }
    }

    @Test
    void clientsFailOverToAnInstanceThatHasNeverSeenThem() throws Exception {
        createTopic(A, "moving");
        int secondPort = FreePort.choose();
        try (MainProcess first = MainProcess.start("first-instance", RealCluster.ROUTES)) {
            String bothInstances = first.bootstrapServers() + ",127.0.0.1:" + secondPort;
            // Before this trigger (five minutes by default), a client rebootstraps only if all three brokers happen to
            // be in reconnect backoff when a metadata update is due.
            Clients tenant =
                    A.with("bootstrap.servers", bothInstances).with("metadata.recovery.rebootstrap.trigger.ms", 5000);
            try (KafkaProducer<String, String> producer =
                            tenant.with("transactional.id", "mover").producer();
                    KafkaConsumer<String, String> consumer = tenant.consumer("movers")) {
                consumer.subscribe(List.of("moving"));
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("moving", 0, null, "before"));
                producer.commitTransaction();
                assertEquals(List.of("before"), Clients.poll(consumer::poll, 1));
                // A slow failover can cost the consumer its assignment, and it would then read this record again.
                consumer.commitSync();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("moving", 1, null, "during")).get();

                first.process().destroyForcibly().waitFor();
                try (Gateway second = RealCluster.start(secondPort, Main.filters())) {
                    producer.send(new ProducerRecord<>("moving", 2, null, "after"));
                    producer.commitTransaction();

                    assertEquals(
                            List.of("after", "during"), Clients.poll(consumer::poll, 2), second.bootstrapServers());
                    consumer.close();
                }
            }
        }
    }
}
