package dev.wirecord.samples.events;

import dev.wirecord.serde.WirecordSerde;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Stores an event with a null and a nanosecond timestamp, and reads it back. */
public final class EventSample {

    private static final String TOPIC = "wirecord-sample-parcels";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Serde<ParcelShipped> SERDE = WirecordSerde.of(ParcelShipped.class);

    private EventSample() {}

    /**
     * Prints the stored bytes and the decoded event.
     *
     * @param args optionally the bootstrap address of a cluster, to pass the event through a topic
     */
    public static void main(String[] args) throws ExecutionException, InterruptedException {
        var event = new ParcelShipped(7L, null, 2, Instant.parse("2026-01-31T09:30:00.123456789Z"));
        byte[] bytes = SERDE.serializer().serialize(TOPIC, event);
        System.out.println(HexFormat.of().formatHex(bytes));
        System.out.println(args.length == 0 ? SERDE.deserializer().deserialize(TOPIC, bytes) : store(args[0], event));
    }

    /** Writes the event to a topic, and returns what a consumer reads at its offset. */
    static ParcelShipped store(String bootstrapServers, ParcelShipped event)
            throws ExecutionException, InterruptedException {
        Map<String, Object> configs = Map.of("bootstrap.servers", bootstrapServers);
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), SERDE.serializer());
                var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), SERDE.deserializer())) {
            RecordMetadata stored =
                    producer.send(new ProducerRecord<>(TOPIC, event)).get();
            var partition = new TopicPartition(TOPIC, stored.partition());
            consumer.assign(List.of(partition));
            consumer.seek(partition, stored.offset());
            List<ConsumerRecord<String, ParcelShipped>> read =
                    consumer.poll(TIMEOUT).records(partition);
            if (read.isEmpty()) {
                throw new IllegalStateException("no record was read from " + partition + " within " + TIMEOUT);
            }
            return read.get(0).value();
        }
    }
}
