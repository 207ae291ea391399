package dev.wirecord.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchRequest.FetchPartition;
import dev.wirecord.kafka.FetchRequest.FetchTopic;
import dev.wirecord.kafka.FetchResponse.AbortedTransaction;
import dev.wirecord.kafka.FetchResponse.PartitionData;
import dev.wirecord.net.clients.Await;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.record.ControlType;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import dev.wirecord.support.Page;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares wire.md's recipe for {@code read_committed} with a {@code KafkaConsumer}. */
class ReadCommittedRecipeTest {

    private static final TopicPartition PARTITION = new TopicPartition("read-committed-recipe", 0);

    /** The log has nine records and five markers. */
    private static final long END_OFFSET = 14;

    // tag::manual[]
    /** Passes the committed records from an offset on to the consumer, and returns the offset of the next Fetch. */
    static long readCommitted(PartitionData partition, long offset, Consumer<Record> consumer) {
        var aborted = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        aborted.addAll(Objects.requireNonNullElse(partition.abortedTransactions(), List.of()));
        Set<Long> abortedProducers = new HashSet<>();
        long next = offset;
        for (RecordBatch batch : Objects.requireNonNullElse(partition.records(), Records.EMPTY)) {
            batch.requireValid(); // The header decides whether the records are read.
            while (!aborted.isEmpty() && aborted.peek().firstOffset() <= batch.lastOffset()) {
                abortedProducers.add(aborted.remove().producerId());
            }
            if (batch.isControl()) {
                for (Record marker : batch) {
                    if (marker.control().type() == ControlType.ABORT) {
                        abortedProducers.remove(batch.producerId());
                    }
                }
            } else if (!batch.isTransactional() || !abortedProducers.contains(batch.producerId())) {
                for (Record record : batch) {
                    // The first batch can start before the requested offset.
                    if (record.offset() >= offset) {
                        consumer.accept(record);
                    }
                }
            }
            next = batch.lastOffset() + 1;
        }
        return next;
    }
    // end::manual[]

    @Test
    void thePageShowsTheRecipe() {
        Page.read("reference/wire.md").assertShowsExamplesOf(getClass());
    }

    @Test
    void readsWhatAConsumerReadsFromTheMock() throws Exception {
        try (MockBroker kafka = MockBroker.start()) {
            assertReadsLikeAConsumer(kafka.address());
        }
    }

    @Test
    @Tag("slow")
    void readsWhatAConsumerReadsFromABroker() throws Exception {
        assertReadsLikeAConsumer(SharedBroker.get().bootstrapServers());
    }

    private static void assertReadsLikeAConsumer(String servers) throws Exception {
        writeInterleavedTransactions(servers);
        Map<String, Object> configs =
                Map.of("bootstrap.servers", servers, "isolation.level", "read_committed", "fetch.max.wait.ms", 10);
        try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
                KafkaConnection broker = KafkaConnection.open(servers)) {
            consumer.assign(List.of(PARTITION));
            assertEquals(List.of("b1", "b2", "plain", "a3", "a4"), poll(consumer, 0));

            for (long offset = 0; offset < END_OFFSET; offset++) {
                List<String> expected = poll(consumer, offset);
                // One batch in each response, a few batches, and the whole log.
                for (int maxBytes : List.of(1, 200, 1_000_000)) {
                    assertEquals(expected, fetch(broker, offset, maxBytes), "from " + offset + " by " + maxBytes);
                }
            }
        }
    }

    private static void writeInterleavedTransactions(String servers) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1)))
                    .all()
                    .get(60, SECONDS);
            Await.changes(admin);
        }
        try (var a = producer(Map.of("bootstrap.servers", servers, "transactional.id", PARTITION + "-a"));
                var b = producer(Map.of("bootstrap.servers", servers, "transactional.id", PARTITION + "-b"));
                var plain = producer(Map.of("bootstrap.servers", servers))) {
            a.initTransactions();
            b.initTransactions();
            a.beginTransaction();
            b.beginTransaction();
            send(a, "a1");
            send(b, "b1", "b2");
            send(plain, "plain");
            send(a, "a2");
            b.commitTransaction();
            b.beginTransaction();
            send(b, "b3");
            a.abortTransaction();
            a.beginTransaction();
            send(a, "a3", "a4");
            b.abortTransaction();
            a.commitTransaction();
            a.beginTransaction();
            send(a, "a5");
            a.abortTransaction();
        }
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> configs) {
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }

    private static void send(KafkaProducer<String, String> producer, String... values) throws Exception {
        var sent = Stream.of(values)
                .map(value -> producer.send(new ProducerRecord<>(PARTITION.topic(), value)))
                .toList();
        for (var each : sent) {
            each.get(60, SECONDS);
        }
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer, long offset) throws Exception {
        List<String> values = new ArrayList<>();
        consumer.seek(PARTITION, offset);
        Await.until("the end of the log", () -> {
            consumer.poll(Duration.ofMillis(10)).forEach(record -> values.add(record.value()));
            return consumer.position(PARTITION) == END_OFFSET;
        });
        return values;
    }

    private static List<String> fetch(KafkaConnection broker, long from, int maxBytes) throws Exception {
        List<String> values = new ArrayList<>();
        long offset = from;
        while (offset < END_OFFSET) {
            FetchPartition position = FetchPartition.builder()
                    .fetchOffset(offset)
                    .partitionMaxBytes(maxBytes)
                    .build();
            FetchTopic topic = FetchTopic.builder()
                    .topic(PARTITION.topic())
                    .partitions(List.of(position))
                    .build();
            FetchRequest request = FetchRequest.builder()
                    .isolationLevel((byte) 1)
                    .topics(List.of(topic))
                    .build();
            PartitionData partition = broker.send(request)
                    .get(60, SECONDS)
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            assertEquals(0, partition.errorCode());

            long next = readCommitted(
                    partition,
                    offset,
                    record -> values.add(UTF_8.decode(record.value()).toString()));

            assertTrue(next > offset, "no progress at " + offset);
            offset = next;
        }
        return values;
    }
}
