package dev.wirecord.net.clients;

import static dev.wirecord.net.clients.Programs.consumer;
import static dev.wirecord.net.clients.Programs.createTopic;
import static dev.wirecord.net.clients.Programs.producer;
import static dev.wirecord.net.clients.Programs.read;
import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;

/** More {@link Programs}, limited to the API of kafka-clients 2.3: errors, fencing, rebalances and administration. */
public final class OldClientPrograms {

    private static final Map<String, Object> READ_COMMITTED = Map.of("isolation.level", "read_committed");

    private interface Attempt {
        void run() throws Exception;
    }

    private OldClientPrograms() {}

    /** Sends records that the topic's config rejects. */
    public static String rejectedRecords(String cluster, String topic) throws Exception {
        Map<String, String> configs = Map.of("cleanup.policy", "compact", "max.message.bytes", "200");
        createTopic(cluster, new NewTopic(topic, 1, (short) 1).configs(configs));
        List<Object> seen = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(cluster, Map.of())) {
            seen.add(send(producer, topic, "valid"));
            for (ProducerRecord<String, String> record : List.of(
                    new ProducerRecord<String, String>(topic, "no key"),
                    new ProducerRecord<>(topic, "key", "x".repeat(200)),
                    new ProducerRecord<>(topic, 0, Long.MAX_VALUE / 2, "key", "from the future"))) {
                seen.add(outcome(() -> producer.send(record).get()));
            }
        }
        return seen.toString();
    }

    /** Looks up offsets, deletes records, and resets a position that is out of range. */
    public static String offsets(String cluster, String topic) throws Exception {
        createTopic(cluster, new NewTopic(topic, 1, (short) 1));
        TopicPartition partition = new TopicPartition(topic, 0);
        List<Object> seen = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer(cluster, Map.of());
                KafkaConsumer<String, String> consumer = consumer(cluster, Map.of());
                AdminClient admin = admin(cluster)) {
            for (long time : new long[] {100, 300, 200}) {
                Future<RecordMetadata> sent = producer.send(new ProducerRecord<>(topic, 0, time, "key", "at " + time));
                seen.add(sent.get().offset());
            }
            seen.add(consumer.offsetsForTimes(Map.of(partition, 150L)));
            seen.add(consumer.offsetsForTimes(Map.of(partition, 301L)));
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            seen.add(consumer.beginningOffsets(List.of(partition)));
            seen.add(consumer.endOffsets(List.of(partition)));
            consumer.assign(List.of(partition));
            consumer.seek(partition, 17);
            Await.records(consumer, 2).forEach(record -> seen.add(record.offset() + " " + record.value()));
        }
        return seen.toString();
    }

    /** Fences a producer with a second one. */
    public static String fencing(String cluster, String topic) throws Exception {
        createTopic(cluster, new NewTopic(topic, 1, (short) 1));
        List<Object> seen = new ArrayList<>();
        try (KafkaProducer<String, String> old = producer(cluster, Map.of("transactional.id", topic));
                KafkaProducer<String, String> young = producer(cluster, Map.of("transactional.id", topic))) {
            old.initTransactions();
            old.beginTransaction();
            seen.add(send(old, topic, "old"));
            young.initTransactions();
            young.beginTransaction();
            seen.add(send(young, topic, "young"));
            seen.add(outcome(old::commitTransaction));
            young.commitTransaction();
        }
        seen.add(read(cluster, topic, 1, READ_COMMITTED));
        return seen.toString();
    }

    /** Commits a transaction that the coordinator has aborted. */
    public static String transactionTimeout(String cluster, String topic) throws Exception {
        createTopic(cluster, new NewTopic(topic, 1, (short) 1));
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaProducer<String, String> producer =
                        producer(cluster, Map.of("transactional.id", topic, "transaction.timeout.ms", 10_000));
                KafkaConsumer<String, String> consumer = consumer(cluster, READ_COMMITTED)) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, topic, "too late");
            Await.until(
                    "the abort marker",
                    () -> consumer.endOffsets(List.of(partition)).containsValue(2L));
            return outcome(producer::commitTransaction);
        }
    }

    /** Commits one offset in a transaction, and aborts another. */
    public static String transactionalOffsets(String cluster, String topic) throws Exception {
        createTopic(cluster, new NewTopic(topic, 1, (short) 1));
        try (KafkaProducer<String, String> producer = producer(cluster, Map.of("transactional.id", topic));
                AdminClient admin = admin(cluster)) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, topic, "committed");
            sendOffset(producer, topic, 1);
            producer.commitTransaction();
            producer.beginTransaction();
            sendOffset(producer, topic, 2);
            producer.abortTransaction();
            return admin.listConsumerGroupOffsets(topic)
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .toString();
        }
    }

    private static void sendOffset(KafkaProducer<String, String> producer, String topic, long offset) throws Exception {
        try {
            // Kafka 4 has removed this overload.
            KafkaProducer.class
                    .getMethod("sendOffsetsToTransaction", Map.class, String.class)
                    .invoke(producer, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)), topic);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Moves partitions to a second member and back. */
    public static String rebalance(String cluster, String topic) throws Exception {
        createTopic(cluster, new NewTopic(topic, 2, (short) 1));
        Map<String, Object> configs =
                Map.of("group.id", topic, "heartbeat.interval.ms", 100, "enable.auto.commit", false);
        List<Object> seen = new ArrayList<>();
        try (KafkaConsumer<String, String> one = consumer(cluster, configs);
                AdminClient admin = admin(cluster)) {
            one.subscribe(List.of(topic));
            Await.assignment(one, 2);
            try (KafkaConsumer<String, String> two = consumer(cluster, configs)) {
                two.subscribe(List.of(topic));
                Await.until("one partition each", () -> {
                    one.poll(Duration.ofMillis(20));
                    two.poll(Duration.ofMillis(20));
                    return one.assignment().size() == 1 && two.assignment().size() == 1;
                });
                admin.describeConsumerGroups(List.of(topic))
                        .all()
                        .get()
                        .values()
                        .forEach(group -> {
                            seen.add(group.partitionAssignor());
                            seen.add(group.members().stream()
                                    .map(member -> member.assignment().toString())
                                    .sorted()
                                    .toList());
                        });
                seen.add(outcome(
                        () -> admin.deleteConsumerGroups(List.of(topic)).all().get()));
            }
            Await.assignment(one, 2);
            one.commitSync(Map.of(new TopicPartition(topic, 1), new OffsetAndMetadata(0, "metadata")));
            seen.add(admin.listConsumerGroupOffsets(topic)
                    .partitionsToOffsetAndMetadata()
                    .get());
        }
        return seen.toString();
    }

    /** Creates, alters and deletes a topic, with valid and invalid arguments. */
    public static String admin(String cluster, String topic) throws Exception {
        List<Object> seen = new ArrayList<>();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (AdminClient admin = admin(cluster)) {
            seen.add(admin.describeCluster().nodes().get().size());
            for (int replicas : new int[] {2, 1, 1}) {
                seen.add(outcome(() -> admin.createTopics(List.of(new NewTopic(topic, 1, (short) replicas)))
                        .all()
                        .get()));
                seen.add(outcome(() -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2)))
                        .all()
                        .get()));
            }
            Await.until("the topic", () -> admin.listTopics().names().get().contains(topic));
            for (String value : List.of("soon", "1234567")) {
                AlterConfigOp set = new AlterConfigOp(new ConfigEntry("retention.ms", value), AlterConfigOp.OpType.SET);
                seen.add(outcome(() -> admin.incrementalAlterConfigs(Map.of(resource, List.of(set)))
                        .all()
                        .get()));
            }
            Await.until(
                    "the new config",
                    () -> requireNonNull(admin.describeConfigs(List.of(resource))
                                    .all()
                                    .get()
                                    .get(resource))
                            .get("retention.ms")
                            .value()
                            .equals("1234567"));
            for (int attempt = 0; attempt < 2; attempt++) {
                seen.add(outcome(() -> admin.deleteTopics(List.of(topic)).all().get()));
            }
            seen.add(outcome(
                    () -> admin.deleteConsumerGroups(List.of(topic)).all().get()));
        }
        return seen.toString();
    }

    private static AdminClient admin(String cluster) {
        return AdminClient.create(Programs.settings(cluster, Map.of()));
    }

    private static long send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        return producer.send(new ProducerRecord<>(topic, 0, "key", value)).get().offset();
    }

    /** Returns "ok" or the name of the exception. A timeout fails the test, because two timeouts would be equal. */
    private static String outcome(Attempt attempt) {
        try {
            attempt.run();
            return "ok";
        } catch (Exception e) {
            Throwable cause = e instanceof ExecutionException ? requireNonNull(e.getCause()) : e;
            if (cause instanceof TimeoutException) {
                throw new AssertionError(cause);
            }
            return cause.getClass().getSimpleName();
        }
    }
}
