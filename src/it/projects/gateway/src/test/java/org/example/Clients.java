package org.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the kafka-clients of one tenant, or of the operator, who connects to the brokers directly. */
record Clients(Map<String, Object> config) {

    static Clients direct(String bootstrapServers) {
        return new Clients(Map.of("bootstrap.servers", bootstrapServers));
    }

    static Clients tenant(String name, KeyStores stores, String bootstrapServers) {
        return direct(bootstrapServers)
                .with("security.protocol", "SSL")
                .with("ssl.keystore.location", stores.keys(name).toString())
                .with("ssl.keystore.password", KeyStores.PASSWORD)
                .with("ssl.truststore.location", stores.trusted().toString())
                .with("ssl.truststore.password", KeyStores.PASSWORD);
    }

    Clients with(String name, Object value) {
        Map<String, Object> more = new HashMap<>(config);
        more.put(name, value);
        return new Clients(more);
    }

    Admin admin() {
        return Admin.create(config);
    }

    KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String group) {
        Clients all = with("group.id", group)
                .with("auto.offset.reset", "earliest")
                .with("isolation.level", "read_committed")
                .with("fetch.max.wait.ms", 50);
        return new KafkaConsumer<>(all.config, new StringDeserializer(), new StringDeserializer());
    }

    KafkaShareConsumer<String, String> shareConsumer(String group) {
        return new KafkaShareConsumer<>(
                with("group.id", group).config, new StringDeserializer(), new StringDeserializer());
    }

    /** Sends the first value to partition 0, the second to partition 1, and so on. */
    void send(String topic, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = producer()) {
            for (int i = 0; i < values.length; i++) {
                producer.send(new ProducerRecord<>(topic, i, null, values[i])).get(60, TimeUnit.SECONDS);
            }
        }
    }

    /** Polls until at least that many values have arrived, and returns them sorted. */
    static List<String> poll(Function<Duration, ConsumerRecords<String, String>> consumer, int count) throws Exception {
        List<String> values = new ArrayList<>();
        await(count + " records", () -> {
            consumer.apply(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
            return values.size() >= count;
        });
        return values.stream().sorted().toList();
    }

    static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!condition.call()) {
            assertTrue(System.nanoTime() < deadline, "timed out waiting for " + what);
            Thread.sleep(20);
        }
    }
}
