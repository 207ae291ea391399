package dev.wirecord.jmh;

import dev.wirecord.net.MockBroker;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Generates kafka-clients traffic on a loopback port, to be captured for the benchmark of {@code wirecord explain}. Each round
 * produces one batch, fetches it and commits the offset.
 *
 * <p>Arguments: the port, the number of rounds, the records per batch, the bytes per record, and the Kafka release.
 */
public final class CaptureTraffic {

    private static final String TOPIC = "orders";

    private CaptureTraffic() {}

    public static void main(String[] arguments) throws InterruptedException, ExecutionException {
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        int rounds = Integer.parseInt(arguments[1]);
        int batch = Integer.parseInt(arguments[2]);
        byte[] value = new byte[Integer.parseInt(arguments[3])];
        new Random(1).nextBytes(value);
        // tshark skips the bodies of versions that it does not know, so the release can be capped for a fair
        // comparison.
        try (MockBroker kafka = MockBroker.builder()
                        .address(address)
                        .history(false)
                        .release(arguments[4])
                        .start();
                KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers",
                                kafka.address(),
                                "batch.size",
                                2 * batch * (value.length + 100),
                                "linger.ms",
                                1_000),
                        new ByteArraySerializer(),
                        new ByteArraySerializer());
                KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                kafka.address(),
                                "group.id",
                                "billing",
                                "auto.offset.reset",
                                "earliest"),
                        new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            for (int round = 0; round < rounds; round++) {
                List<Future<RecordMetadata>> results = new ArrayList<>();
                for (int i = 0; i < batch; i++) {
                    results.add(producer.send(new ProducerRecord<>(TOPIC, value)));
                }
                producer.flush();
                for (Future<RecordMetadata> result : results) {
                    result.get();
                }
                for (int received = 0; received < batch; ) {
                    int count = consumer.poll(Duration.ofSeconds(30)).count();
                    if (count == 0) {
                        throw new IllegalStateException("Timed out waiting for the records of round " + round);
                    }
                    received += count;
                }
                consumer.commitSync();
            }
        }
    }
}
