package dev.wirecord.net;

import static dev.wirecord.net.TopicRequests.storedValues;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.codec.TopicPair;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.clients.Await;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.support.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Behind any {@link RandomChain}, with lookups that fail and topics that are recreated, each acknowledged record is stored once
 * in the topic that the chain means, and no consumer skips one. A failure names its seed and its chain.
 */
class RandomChainsTest {

    private static final int CONCURRENT_SEEDS = 10;

    @Test
    void theRuleHoldsForRandomRequests() throws Exception {
        run(Seeds.count(40), seed -> () -> {
            RandomChain chain = new RandomChain(seed, /* allowsDisagreement= */ true);
            try (MockBroker kafka = MockBroker.start();
                    Client client = new Client(seed, chain, kafka)) {
                client.run();
            } catch (Exception | AssertionError e) {
                throw new AssertionError(chain + ": " + e, e);
            }
        });
    }

    @Test
    @Tag("slow")
    void theRuleHoldsForKafkasClients() throws Exception {
        run(Seeds.count(6), seed -> () -> {
            RandomChain chain = new RandomChain(seed, /* allowsDisagreement= */ false);
            try (MockBroker kafka = Workloads.mock().start();
                    KafkaProxy gateway = chain.before(kafka).start()) {
                runKafkasClients(chain, kafka, gateway.address(), seed % 2 == 0 ? "consumer" : "classic");
            } catch (Exception | AssertionError e) {
                throw new AssertionError(chain + ": " + e, e);
            }
        });
    }

    private static void run(int seeds, LongFunction<Workloads.Scenario> scenario) throws Exception {
        for (int first = 0; first < seeds; first += CONCURRENT_SEEDS) {
            Map<String, Workloads.Scenario> scenarios = new LinkedHashMap<>();
            for (int seed = first; seed < Math.min(seeds, first + CONCURRENT_SEEDS); seed++) {
                scenarios.put("seed " + seed, scenario.apply(seed));
            }
            Workloads.runAll(scenarios);
        }
    }

    private static void runKafkasClients(RandomChain chain, MockBroker kafka, String gateway, String protocol)
            throws Exception {
        RandomChain.TOPICS.forEach(topic -> kafka.topic(chain.atBroker(topic)).create(1));
        String target = chain.target("orders");
        List<String> sent = IntStream.range(0, 6).mapToObj(i -> "order " + i).toList();
        // Without idempotence, which would hide a second attempt to store a record.
        try (var producer =
                Workloads.producer(kafka, Map.of("bootstrap.servers", gateway, "enable.idempotence", false))) {
            producer.send(new ProducerRecord<>("orders", "deleted")).get(1, MINUTES);
            TopicRequests.recreate(kafka, chain.atBroker(target));
            for (String value : sent) {
                producer.send(new ProducerRecord<>("orders", value)).get(1, MINUTES);
            }
        }
        assertEquals(sent, storedValues(kafka, chain.atBroker(target)));

        Map<String, Object> config = new HashMap<>(Map.of(
                "bootstrap.servers",
                gateway,
                "enable.metrics.push",
                false,
                "reconnect.backoff.max.ms",
                100,
                "retry.backoff.max.ms",
                100,
                "fetch.max.wait.ms",
                100,
                "group.id",
                "jobs"));
        kafka.group(chain.atBroker("jobs")).configure(Map.of("share.auto.offset.reset", "earliest"));
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(target));
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            Await.until("the shared records", () -> {
                consumer.poll(Workloads.POLL).forEach(records::add);
                return records.size() >= sent.size();
            });
            assertEquals(sent, records.stream().map(ConsumerRecord::value).toList());
            records.forEach(
                    record -> assertEquals((short) 1, record.deliveryCount().orElseThrow()));
        }

        // The default of auto.offset.reset would skip to the end.
        config.putAll(Map.of("group.id", TopicRequests.GROUP, "group.protocol", protocol));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.commitSync(Map.of(new TopicPartition(target, 0), new OffsetAndMetadata(2)));
        }
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(target));
            assertEquals(
                    sent.subList(2, 6),
                    Await.records(consumer, 4).stream()
                            .map(ConsumerRecord::value)
                            .toList());
        }
    }

    /** A producer and a consumer that react to errors as Kafka's clients do, with a model of what the topics must contain. */
    private static final class Client implements AutoCloseable {

        private static final int STEPS = 30;
        private static final int MAX_ATTEMPTS = 20;

        private final Random random;
        private final RandomChain chain;
        private final MockBroker kafka;
        private final KafkaProxy proxy;
        private final Map<String, TopicPair> metadata = new HashMap<>();
        private final Map<String, List<String>> acknowledged = new HashMap<>();
        private final Map<String, Long> committed = new HashMap<>();
        private KafkaConnection connection;

        Client(long seed, RandomChain chain, MockBroker kafka) throws Exception {
            this.random = new Random(~seed);
            this.chain = chain;
            this.kafka = kafka;
            for (String topic : RandomChain.TOPICS) {
                kafka.topic(chain.atBroker(topic)).create(1);
                acknowledged.put(topic, new ArrayList<>());
            }
            // Kafka 4.0 has names in Produce and the offset APIs.
            this.proxy =
                    chain.before(kafka).release(seed % 4 == 3 ? "4.0" : "4.4").start();
            this.connection = KafkaConnection.open(proxy.address());
        }

        void run() throws Exception {
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(10)) {
                    case 0 -> recreate(RandomChain.TOPICS.get(random.nextInt(4)));
                    case 1 -> reconnect();
                    case 2, 3, 4 -> consume(RandomChain.TOPICS.get(random.nextInt(3)));
                    default -> produce(RandomChain.TOPICS.get(random.nextInt(2)), "value " + step);
                }
                for (String topic : RandomChain.TOPICS.subList(0, 3)) {
                    assertEquals(acknowledged.get(topic), storedValues(kafka, chain.atBroker(topic)), topic);
                }
            }
        }

        private void recreate(String topic) throws Exception {
            TopicRequests.recreate(kafka, chain.atBroker(topic));
            acknowledged.put(topic, new ArrayList<>());
            committed.remove(topic);
        }

        private void reconnect() {
            connection.close();
            connection = KafkaConnection.open(proxy.address());
        }

        private void produce(String topic, String value) throws Exception {
            for (int attempt = 0; attempt < (chain.canRefuse(topic) ? 3 : MAX_ATTEMPTS); attempt++) {
                TopicPair sent = describe(topic);
                var response = send(TopicRequests.produce(value, sent));
                if (response == null) {
                    continue;
                }
                var result = response.responses().get(0);
                assertIs(sent, result.name(), result.topicId());
                KafkaError error =
                        TopicRequests.error(result.partitionResponses().get(0).errorCode());
                if (error == KafkaError.NONE) {
                    boolean isStale = result.name().isEmpty() && !sent.equals(current(topic));
                    assertTrue(
                            !isStale || !chain.target(topic).equals(topic), "a stale id has reached a recreated topic");
                    Objects.requireNonNull(acknowledged.get(chain.target(topic)))
                            .add(value);
                    return;
                }
                assertTrue(error.isRetriable() || chain.canRefuse(topic), error::toString);
                if (error == KafkaError.UNKNOWN_TOPIC_ID) {
                    metadata.remove(topic);
                }
            }
            assertTrue(chain.canRefuse(topic), "the record was never stored");
        }

        /** Starts a consumer, which reads from the committed offset to the end, and commits. */
        private void consume(String name) throws Exception {
            metadata.remove(name);
            TopicPair topic = describe(name);
            // A consumer resets its offset if the response lacks the topic or has an error for it.
            var offsets = sendUntilConnected(TopicRequests.committed(topic))
                    .groups()
                    .get(0)
                    .topics()
                    .get(0);
            assertIs(topic, offsets.name(), offsets.topicId());
            assertEquals(0, offsets.partitions().get(0).errorCode());
            long offset = offsets.partitions().get(0).committedOffset();
            assertEquals(committed.getOrDefault(name, -1L), offset);

            List<String> expected = Objects.requireNonNull(acknowledged.get(name));
            int start = (int) Math.max(offset, 0);
            List<String> read = new ArrayList<>();
            Await.until("the records of " + name, () -> {
                fetch(topic, start + read.size(), read);
                return start + read.size() >= expected.size();
            });
            assertEquals(expected.subList(start, expected.size()), read);

            var result = sendUntilConnected(TopicRequests.commit(topic, expected.size()))
                    .topics()
                    .get(0);
            assertIs(topic, result.name(), result.topicId());
            assertEquals(0, result.partitions().get(0).errorCode());
            committed.put(name, (long) expected.size());
        }

        private void fetch(TopicPair topic, long offset, List<String> read) throws Exception {
            var result = sendUntilConnected(TopicRequests.fetch(offset, topic))
                    .responses()
                    .get(0);
            assertIs(topic, result.topic(), result.topicId());
            var partition = result.partitions().get(0);
            if (partition.errorCode() != KafkaError.UNKNOWN_SERVER_ERROR.code()) {
                assertEquals(0, partition.errorCode());
                for (RecordBatch batch : Objects.requireNonNull(partition.records())) {
                    batch.forEach(
                            record -> read.add(UTF_8.decode(record.value()).toString()));
                }
            }
        }

        private static void assertIs(TopicPair expected, String name, UUID id) {
            assertTrue(
                    name.equals(expected.name()) || id.equals(expected.id()),
                    () -> name + " " + id + " is not " + expected);
        }

        private TopicPair describe(String topic) throws Exception {
            TopicPair known = metadata.get(topic);
            if (known == null) {
                known = new TopicPair(
                        topic,
                        sendUntilConnected(TopicRequests.metadata(topic))
                                .topics()
                                .get(0)
                                .topicId());
                metadata.put(topic, known);
            }
            return known;
        }

        private TopicPair current(String topic) throws Exception {
            try (KafkaConnection direct = KafkaConnection.open(kafka.address())) {
                return new TopicPair(
                        topic,
                        TopicRequests.describe(direct, chain.atBroker(topic)).id());
            }
        }

        private <R> R sendUntilConnected(KafkaRequest<R> request) throws Exception {
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                R response = send(request);
                if (response != null) {
                    return response;
                }
            }
            throw new AssertionError("no response to " + request);
        }

        /** Returns null if the gateway has closed the connection. */
        private <R> @Nullable R send(KafkaRequest<R> request) throws Exception {
            try {
                return TopicRequests.send(connection, request);
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof IOException)) {
                    throw e;
                }
                reconnect();
                return null;
            }
        }

        @Override
        public void close() {
            connection.close();
            proxy.close();
        }
    }
}
