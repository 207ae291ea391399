package dev.wirecord.net;

import dev.wirecord.kafka.TxnOffsetCommitRequestBuilder;
import dev.wirecord.kafka.TxnOffsetCommitRequest_TxnOffsetCommitRequestPartitionBuilder;
import dev.wirecord.kafka.TxnOffsetCommitRequest_TxnOffsetCommitRequestTopicBuilder;
import dev.wirecord.net.clients.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that commit offsets in transactions see the same with the mock as with a broker of Kafka 4.4.0. */
@Tag("slow")
class OffsetTransactionsAgreeTest {

    /** For an id with which another test has committed offsets, the broker would return INVALID_PRODUCER_EPOCH. */
    private static final long UNASSIGNED_PRODUCER_ID = Long.MAX_VALUE;

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.shared().withCoordinator();

    /** What is committed, with or without waiting for the end of transactions. */
    private static Object committed(String servers, String group, boolean requiresStable) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            return admin.listConsumerGroupOffsets(
                            group, new ListConsumerGroupOffsetsOptions().requireStable(requiresStable))
                    .partitionsToOffsetAndMetadata()
                    .get();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void offsetsCountWhenTheTransactionIsCommitted(String protocol) throws Exception {
        String name = "transactional-" + protocol;
        TopicPartition partition = new TopicPartition(name, 0);
        clusters.see(servers -> {
            new VersionedCalls(servers).topic(name);
            List<Object> seen = new ArrayList<>();
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                            Map.of("bootstrap.servers", servers, "transactional.id", name),
                            new StringSerializer(),
                            new StringSerializer());
                    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                            Map.of(
                                    "bootstrap.servers", servers,
                                    "group.protocol", protocol,
                                    "group.id", name,
                                    "enable.auto.commit", false),
                            new StringDeserializer(),
                            new StringDeserializer())) {
                consumer.subscribe(List.of(name));
                Await.assignment(consumer, 1);
                producer.initTransactions();
                producer.beginTransaction();
                producer.sendOffsetsToTransaction(
                        Map.of(partition, new OffsetAndMetadata(5, "dropped")), consumer.groupMetadata());
                producer.abortTransaction();
                seen.add(committed(servers, name, true));

                producer.beginTransaction();
                producer.sendOffsetsToTransaction(
                        Map.of(partition, new OffsetAndMetadata(7, "kept")), consumer.groupMetadata());
                seen.add(committed(servers, name, false));
                producer.commitTransaction();
                seen.add(committed(servers, name, true));

                ConsumerGroupMetadata former = consumer.groupMetadata();
                consumer.unsubscribe();
                try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                    Await.noMembers(admin, name);
                }
                producer.beginTransaction();
                try {
                    producer.sendOffsetsToTransaction(Map.of(partition, new OffsetAndMetadata(9)), former);
                    seen.add("taken");
                } catch (KafkaException e) {
                    seen.add(e.getClass().getSimpleName());
                }
                producer.abortTransaction();
                seen.add(committed(servers, name, true));
            }
            return seen;
        });
    }

    @Test
    void producersWithoutTransactionAreRefused() throws Exception {
        clusters.see(servers -> {
            VersionedCalls calls = new VersionedCalls(servers);
            UUID id = calls.topic("no-transaction");
            // A broker starts its transaction coordinator on first use, and until then returns another error.
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                admin.fenceProducers(List.of("starts-coordinator")).all().get();
            }
            List<String> seen = new ArrayList<>();
            for (String group : List.of("refusing", "")) {
                seen.addAll(calls.askAll(version -> new TxnOffsetCommitRequestBuilder()
                        .transactionalId("nobody")
                        .groupId(group)
                        .producerId(UNASSIGNED_PRODUCER_ID)
                        .topics(List.of(new TxnOffsetCommitRequest_TxnOffsetCommitRequestTopicBuilder()
                                .name("no-transaction")
                                .topicId(id)
                                .partitions(List.of(new TxnOffsetCommitRequest_TxnOffsetCommitRequestPartitionBuilder()
                                        .committedOffset(5)
                                        .committedMetadata("")
                                        .build()))
                                .build()))
                        .build()));
            }
            return seen;
        });
    }
}
