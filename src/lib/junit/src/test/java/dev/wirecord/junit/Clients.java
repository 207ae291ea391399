package dev.wirecord.junit;

import dev.wirecord.kafka.ListGroupsRequestBuilder;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.MockRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients, with generated client ids. */
final class Clients {

    private Clients() {}

    static Map<String, Object> config(MockBroker kafka, Map<String, ?> overrides) {
        Map<String, Object> config = new HashMap<>(overrides);
        config.put("bootstrap.servers", kafka.address());
        // JMX registration is a large part of the CPU time of a short-lived client.
        config.put("metric.reporters", "");
        config.put("enable.metrics.push", false);
        return config;
    }

    static KafkaProducer<String, String> producer(MockBroker kafka, Map<String, ?> overrides) {
        return new KafkaProducer<>(config(kafka, overrides), new StringSerializer(), new StringSerializer());
    }

    static KafkaConsumer<String, String> consumer(MockBroker kafka, String group, Map<String, ?> overrides) {
        Map<String, Object> config = config(kafka, overrides);
        config.put("group.id", group);
        config.put("auto.offset.reset", "earliest");
        config.putIfAbsent("enable.auto.commit", false);
        // close() waits for the pending fetch.
        config.putIfAbsent("fetch.max.wait.ms", 100);
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    /** Sends a record, and returns whether it was acknowledged. */
    static boolean send(KafkaProducer<String, String> producer, String topic, String value)
            throws InterruptedException {
        try {
            producer.send(new ProducerRecord<>(topic, value)).get();
            return true;
        } catch (ExecutionException e) {
            return false;
        }
    }

    static KafkaConnection connect(MockBroker kafka) {
        return KafkaConnection.open(kafka.address().split(",", -1)[0]);
    }

    /** Sends one request on a new connection, and returns whether it got a response. */
    static boolean listGroups(MockBroker kafka, String... states) {
        try (KafkaConnection connection = connect(kafka)) {
            return connection
                    .send(new ListGroupsRequestBuilder()
                            .statesFilter(List.of(states))
                            .build())
                    .handle((response, error) -> error == null)
                    .join();
        }
    }

    static List<String> values(MockBroker kafka, String topic) {
        return kafka.topic(topic).records().stream().map(MockRecord::value).toList();
    }
}
