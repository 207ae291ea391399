package dev.wirecord.net;

import dev.wirecord.net.clients.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Transactions look the same with the mock as with a broker of Kafka 4.4.0. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MockTransactionsAgreeTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.shared();

    private static KafkaProducer<String, String> producer(String servers, String id) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "transactional.id", id, "linger.ms", 0),
                new StringSerializer(),
                new StringSerializer());
    }

    private static long send(KafkaProducer<String, String> producer, String topic, String value) throws Exception {
        return producer.send(new ProducerRecord<>(topic, 0, "key", value)).get().offset();
    }

    /** What is there for a consumer until it comes to an offset. */
    private static List<String> read(String servers, String topic, String isolation, long end) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        awaitEnd(servers, partition, end);
        List<String> seen = new ArrayList<>(List.of(isolation));
        Map<String, Object> options = new HashMap<>(Map.of("bootstrap.servers", servers, "isolation.level", isolation));
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(options, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            seen.add("end " + consumer.endOffsets(List.of(partition)).get(partition));
            Await.until("position " + end + " of " + partition, () -> {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> seen.add(record.offset() + " " + record.value()));
                return consumer.position(partition) >= end;
            });
            seen.add("position " + consumer.position(partition));
        }
        return seen;
    }

    private static void awaitEnd(String servers, TopicPartition partition, long offset) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            Await.end(admin, partition, offset);
        }
    }

    @Test
    void onlyWhatIsCommittedCounts() throws Exception {
        clusters.see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (KafkaProducer<String, String> producer = producer(servers, "ends")) {
                producer.initTransactions();
                producer.beginTransaction();
                seen.add(send(producer, "ends", "one"));
                seen.add(send(producer, "ends", "two"));
                producer.commitTransaction();
                producer.beginTransaction();
                seen.add(send(producer, "ends", "three"));
                producer.abortTransaction();
                producer.beginTransaction();
                producer.commitTransaction();
                producer.beginTransaction();
                producer.abortTransaction();
                producer.beginTransaction();
                seen.add(send(producer, "ends", "four"));
                seen.addAll(read(servers, "ends", "read_committed", 5));
                seen.addAll(read(servers, "ends", "read_uncommitted", 6));
                producer.commitTransaction();
            }
            seen.addAll(read(servers, "ends", "read_committed", 7));
            seen.addAll(read(servers, "ends", "read_uncommitted", 7));
            return seen;
        });
    }

    @Test
    void aNewProducerFencesTheOldOne() throws Exception {
        clusters.see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (KafkaProducer<String, String> old = producer(servers, "fenced");
                    KafkaProducer<String, String> young = producer(servers, "fenced")) {
                old.initTransactions();
                old.beginTransaction();
                seen.add(send(old, "fenced", "old"));
                young.initTransactions();
                young.beginTransaction();
                seen.add(send(young, "fenced", "young"));
                seen.add(failure(() -> send(old, "fenced", "old again")));
                seen.add(failure(old::commitTransaction));
                young.commitTransaction();
            }
            seen.addAll(read(servers, "fenced", "read_committed", 4));
            return seen;
        });
    }

    private interface Attempt {
        void run() throws Exception;
    }

    private static String failure(Attempt attempt) {
        try {
            attempt.run();
            return "fine";
        } catch (ExecutionException e) {
            return "sending: "
                    + (e.getCause() == null ? e : e.getCause()).getClass().getSimpleName();
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    @Test
    void aTransactionThatTakesTooLongIsAborted() throws Exception {
        clusters.see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                            Map.of(
                                    "bootstrap.servers",
                                    servers,
                                    "transactional.id",
                                    "slow",
                                    "transaction.timeout.ms",
                                    10_000),
                            new StringSerializer(),
                            new StringSerializer());
                    Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                producer.initTransactions();
                producer.beginTransaction();
                seen.add(send(producer, "slow", "too late"));
                seen.addAll(read(servers, "slow", "read_committed", 2));
                seen.add(describe(admin));
                seen.add(failure(() -> send(producer, "slow", "again")));
                seen.add(failure(producer::commitTransaction));
                try (KafkaProducer<String, String> next = producer(servers, "slow")) {
                    next.initTransactions();
                    seen.add(describe(admin));
                }
            }
            return seen;
        });
    }

    private static TransactionDescription slow(Admin admin) throws ExecutionException, InterruptedException {
        return admin.describeTransactions(List.of("slow"))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private static String describe(Admin admin) throws Exception {
        Await.until("the end of the transaction", () -> slow(admin).state() != TransactionState.PREPARE_ABORT);
        TransactionDescription found = slow(admin);
        return found.state() + " " + found.producerEpoch() + " " + found.transactionTimeoutMs() + " "
                + found.transactionStartTimeMs().isPresent() + " " + found.topicPartitions();
    }

    @Test
    void aTransactionSpansPartitionsAndOrdinaryRecords() throws Exception {
        clusters.see(servers -> {
            List<Object> seen = new ArrayList<>();
            try (KafkaProducer<String, String> producer = producer(servers, "spans");
                    KafkaProducer<String, String> plain = new KafkaProducer<>(
                            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
                producer.initTransactions();
                producer.beginTransaction();
                Future<RecordMetadata> first = producer.send(new ProducerRecord<>("spans-a", 0, "key", "in a"));
                Future<RecordMetadata> second = producer.send(new ProducerRecord<>("spans-b", 0, "key", "in b"));
                seen.add(first.get().offset() + " " + second.get().offset());
                seen.add(send(plain, "spans-a", "plain"));
                producer.abortTransaction();
                awaitEnd(servers, new TopicPartition("spans-b", 0), 2);
                seen.add(send(plain, "spans-b", "plain"));
            }
            seen.addAll(read(servers, "spans-a", "read_committed", 3));
            seen.addAll(read(servers, "spans-b", "read_committed", 3));
            return seen;
        });
    }
}
