package dev.wirecord.junit.incidents;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Creates the clients of the applications. Real applications are not compiled with their tests, so these constructors are called
 * through {@link Optional}, which is not test code either.
 */
public final class ApplicationClients {

    private ApplicationClients() {}

    /** Creates a producer of strings. */
    public static KafkaProducer<String, String> producer(String servers, Map<String, ?> overrides) {
        return Optional.of(config(servers, overrides))
                .map(KafkaProducer<String, String>::new)
                .orElseThrow();
    }

    /** Creates a consumer of strings, which does not commit automatically unless the overrides enable it. */
    public static KafkaConsumer<String, String> consumer(String servers, Map<String, ?> overrides) {
        Map<String, Object> config = config(servers, overrides);
        config.putIfAbsent("group.id", "shop");
        config.putIfAbsent("enable.auto.commit", false);
        return Optional.of(config).map(KafkaConsumer<String, String>::new).orElseThrow();
    }

    /** Returns a config for producers and consumers of strings. */
    public static Map<String, Object> config(String servers, Map<String, ?> overrides) {
        Map<String, Object> config = new HashMap<>();
        config.put("bootstrap.servers", servers);
        config.put("key.serializer", StringSerializer.class);
        config.put("value.serializer", StringSerializer.class);
        config.put("key.deserializer", StringDeserializer.class);
        config.put("value.deserializer", StringDeserializer.class);
        config.put("auto.offset.reset", "earliest");
        // Metrics are a large part of the CPU time of a short-lived client.
        config.put("metric.reporters", "");
        config.put("enable.metrics.push", false);
        config.putAll(overrides);
        return config;
    }
}
