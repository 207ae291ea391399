package org.example.frontend;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.example.frontend.FrontEndProcess.*;
import static org.junit.jupiter.api.Assertions.*;

import dev.wirecord.conversation.ApiKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

/** Idempotent producers and a group of two keep running while the process is killed and responses are lost. */
class RestartTest {
    private static final String TOPIC = "orders";
    private static final int KILLS = 3;
    private static final int RECORDS_PER_MEMBER = 100;

    private record Position(int partition, long offset) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile boolean isProducing = true;
    private volatile boolean isConsuming = true;

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void everyAcknowledgedRecordIsStoredOnceInOrderAndConsumed(@TempDir Path directory) throws Exception {
        try (var broker = new FrontEndProcess(directory, FaultyFrontEnd.class, "-DcommitMs=10", "-DloseEvery=11")) {
            List<Map<Position, String>> consumed = List.of(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
            List<Future<?>> members = new ArrayList<>();
            consumed.forEach(records -> members.add(threads.submit(() -> consume(broker, records))));

            List<Future<List<Position>>> producers = new ArrayList<>();
            for (int phase = 0; phase <= KILLS; phase++) {
                if (phase > 0) {
                    broker.killAndRestart();
                }
                // A new producer after each restart would collide with an older one if ids were reused.
                int producer = phase;
                producers.add(threads.submit(() -> produce(broker, producer)));
                for (var records : consumed) {
                    String prefix = producer + " ";
                    await("both members to consume", () -> {
                        rethrowFailures(members);
                        rethrowFailures(producers);
                        return records.values().stream()
                                        .filter(value -> value.startsWith(prefix))
                                        .count()
                                > RECORDS_PER_MEMBER;
                    });
                }
            }
            isProducing = false;

            Map<Position, String> acknowledged = new HashMap<>();
            for (int producer = 0; producer < producers.size(); producer++) {
                Map<Integer, Long> lastOffsets = new HashMap<>();
                List<Position> positions = producers.get(producer).get(TIMEOUT_SECONDS, SECONDS);
                for (int i = 0; i < positions.size(); i++) {
                    Position position = positions.get(i);
                    assertNull(acknowledged.put(position, producer + " " + i), "two records have one offset");
                    Long last = lastOffsets.put(position.partition(), position.offset());
                    assertTrue(last == null || last < position.offset(), "a record has overtaken another");
                }
            }
            Map<Position, String> byGroup = new HashMap<>();
            await("the group to consume everything", () -> {
                rethrowFailures(members);
                consumed.forEach(byGroup::putAll);
                return byGroup.size() >= acknowledged.size();
            });
            isConsuming = false;
            for (Future<?> member : members) {
                member.get(TIMEOUT_SECONDS, SECONDS);
            }

            assertEquals(acknowledged, byGroup);
            broker.killAndRestart();
            assertEquals(acknowledged, readLog(broker));
            assertTrue(broker.output().contains(FaultyFrontEnd.LOST + ApiKeys.PRODUCE + "."), broker.output());
            assertTrue(broker.output().contains(FaultyFrontEnd.LOST + ApiKeys.FETCH + "."), broker.output());
        }
    }

    private static void rethrowFailures(List<? extends Future<?>> tasks) throws Exception {
        for (Future<?> task : tasks) {
            if (task.isDone()) {
                task.get();
            }
        }
    }

    /** Returns where each record was acknowledged. */
    private List<Position> produce(FrontEndProcess broker, int id) throws Exception {
        var config = broker.config("enable.idempotence", true, "reconnect.backoff.max.ms", 100, "retry.backoff.ms", 20);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; isProducing; i++) {
                sent.add(producer.send(new ProducerRecord<>(TOPIC, i % Topics.DEFAULT_PARTITIONS, null, id + " " + i)));
                Thread.sleep(2);
            }
            List<Position> positions = new ArrayList<>();
            for (Future<RecordMetadata> result : sent) {
                RecordMetadata metadata = result.get(TIMEOUT_SECONDS, SECONDS);
                positions.add(new Position(metadata.partition(), metadata.offset()));
            }
            return positions;
        }
    }

    private void consume(FrontEndProcess broker, Map<Position, String> records) {
        var config =
                broker.config("group.id", "billing", "auto.offset.reset", "earliest", "reconnect.backoff.max.ms", 100);
        config.putAll(
                Map.of("auto.commit.interval.ms", 200, "heartbeat.interval.ms", 200, "session.timeout.ms", 10_000));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (isConsuming) {
                poll(consumer, records);
            }
        }
    }

    private static Map<Position, String> readLog(FrontEndProcess broker) throws Exception {
        try (var consumer = new KafkaConsumer<>(broker.config(), new StringDeserializer(), new StringDeserializer())) {
            var partitions =
                    Lists.map(consumer.partitionsFor(TOPIC), info -> new TopicPartition(TOPIC, info.partition()));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long count = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(end -> end)
                    .sum();
            Map<Position, String> records = new HashMap<>();
            await("the whole log", () -> poll(consumer, records) >= count);
            return records;
        }
    }

    /** After a rebalance, a member can get a record again, but never another one for the same offset. */
    private static int poll(KafkaConsumer<String, String> consumer, Map<Position, String> records) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
            var position = new Position(record.partition(), record.offset());
            assertEquals(record.value(), records.computeIfAbsent(position, unused -> record.value()));
        }
        return records.size();
    }
}
