package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes and reads topics that have one partition. */
final class Topics {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private Topics() {}

    static <K, V> void send(Producer<K, V> producer, String topic, K key, V value) throws Exception {
        producer.send(new ProducerRecord<>(topic, key, value)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Polls from an offset until at least {@code count} records have arrived. */
    static <K, V> List<ConsumerRecord<K, V>> read(Consumer<K, V> consumer, String topic, long offset, int count) {
        TopicPartition partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        consumer.seek(partition, offset);
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (records.size() < count) {
            assertTrue(System.nanoTime() - deadline < 0, () -> "timed out reading " + topic + " after " + records);
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
        }
        return records;
    }
}
