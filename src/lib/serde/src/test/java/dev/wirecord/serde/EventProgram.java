package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaEvent;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Stores an event and skips a JSON record, as one of the {@link ClientPrograms}. */
final class EventProgram {

    @KafkaEvent(byName = false)
    record Order(String customer, int quantity) {}

    private static final Order ORDER = new Order(null, 1);

    private EventProgram() {}

    static void skipAForeignRecord(String bootstrapServers, String topic) throws Exception {
        Map<String, Object> configs = Map.of("bootstrap.servers", bootstrapServers);
        Serde<Order> orders = WirecordSerde.of(Order.class);

        var producer = new KafkaProducer<>(configs, new StringSerializer(), orders.serializer());
        var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), orders.deserializer());
        try (producer;
                consumer;
                var json = new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
            Topics.send(json, topic, "a", "{\"item\":\"tea\"}");
            Topics.send(producer, topic, "b", ORDER);

            var error = assertThrows(RecordDeserializationException.class, () -> Topics.read(consumer, topic, 0, 1));

            assertEquals(
                    "Failed to deserialize data from topic orders: Order: unsupported version; "
                            + "the data has version 31522 and this reader supports versions 1. "
                            + "Likely cause: the data is JSON from another serializer",
                    assertInstanceOf(SerializationException.class, error.getCause())
                            .getMessage()
                            .replace(topic, "orders"));
            assertEquals(
                    "{\"item\":\"tea\"}",
                    StandardCharsets.UTF_8.decode(error.valueBuffer()).toString());
            assertEquals(
                    ORDER,
                    Topics.read(consumer, topic, error.offset() + 1, 1).get(0).value());
        }
    }
}
