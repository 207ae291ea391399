package dev.wirecord.net.capture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.conversation.RecordingWriter;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.clients.Programs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Traffic of kafka-clients, as the exchanges of each connection in the order of their requests. It differs from run to run, so one
 * recording is checked in. {@code -Dcapture.update=true} replaces it.
 */
final class ClientTraffic {

    private static final Path RECORDING = Path.of("src/test/resources/client-traffic.recording.gz");
    private static final int LOOKALIKES = 30;

    private ClientTraffic() {}

    /** Reads the recording that is checked in. */
    static List<List<Exchange>> load() throws Exception {
        if (Boolean.getBoolean("capture.update")) {
            save(record());
        }
        List<Exchange> traffic = new ArrayList<>();
        try (RecordingReader reader = new RecordingReader(new GZIPInputStream(Files.newInputStream(RECORDING)))) {
            for (Optional<Exchange> next = reader.next(); next.isPresent(); next = reader.next()) {
                traffic.add(next.get());
            }
        }
        return byConnection(traffic);
    }

    private static void save(List<List<Exchange>> connections) throws IOException {
        Redactor redactor = new Redactor(Listing.REGISTRY).withRecordValues();
        try (RecordingWriter writer =
                new RecordingWriter(new GZIPOutputStream(Files.newOutputStream(RECORDING)), redactor)) {
            for (List<Exchange> connection : connections) {
                for (Exchange exchange : connection) {
                    writer.write(exchange);
                }
            }
        }
    }

    /** Runs producers, consumers and an admin client against a mock broker. */
    static List<List<Exchange>> record() throws Exception {
        Queue<Exchange> traffic = new ConcurrentLinkedQueue<>();
        try (MockBroker mock = MockBroker.start()) {
            mock.exchanges().listen(traffic::add);
            Programs.classicGroup(mock.address(), "group");
            Programs.admin(mock.address(), "admin");
            // A Fetch response inside one with the same correlation id could not be told from it after two gaps.
            produceLookalikes(
                    mock.address(),
                    "produce",
                    traffic.stream()
                            .filter(each -> each.id().apiKey() != ApiKeys.FETCH)
                            .toList());
            Programs.produce(mock.address(), "other");
            consume(mock.address(), "produce");
            for (Exchange exchange : traffic) {
                assertEquals(Optional.of(mock.address()), exchange.broker());
            }
        }
        return byConnection(traffic);
    }

    /** Keeps one exchange per correlation id, because two connections can have had the same port. */
    private static List<List<Exchange>> byConnection(Collection<Exchange> traffic) {
        Map<String, Map<Integer, Exchange>> byClient = new LinkedHashMap<>();
        traffic.forEach(each -> byClient.computeIfAbsent(each.client(), any -> new TreeMap<>())
                .putIfAbsent(each.id().correlationId(), each));
        return byClient.values().stream()
                .map(each -> List.copyOf(each.values()))
                .toList();
    }

    /** Produces values that are Kafka frames, alone and back to back, or start like TLS or HTTP. */
    private static void produceLookalikes(String broker, String topic, List<Exchange> frames) throws Exception {
        Random random = new Random(1);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker, "client.id", "lookalike-producer", "linger.ms", 0),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = 0; i < LOOKALIKES; i++) {
                ByteArrayOutputStream value = new ByteArrayOutputStream();
                value.writeBytes(
                        i % 3 == 0
                                ? TestFrames.hex("160303002a")
                                : TestFrames.ascii(i % 3 == 1 ? "GET / HTTP/1.1\r\n" : ""));
                value.writeBytes(new byte[random.nextInt(2000)]);
                for (int count = random.nextInt(6); count >= 0; count--) {
                    Exchange embedded = frames.get(random.nextInt(frames.size()));
                    value.writeBytes(bytes(
                            i % 2 == 0 ? embedded.frame() : embedded.answer().orElse(embedded.frame())));
                }
                producer.send(new ProducerRecord<>(topic, 0, null, value.toByteArray()))
                        .get();
            }
        }
    }

    private static void consume(String broker, String topic) throws Exception {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        broker,
                        "client.id",
                        "lookalike-consumer",
                        "auto.offset.reset",
                        "earliest",
                        "max.partition.fetch.bytes",
                        5000),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            assertEquals(LOOKALIKES, Await.records(consumer, LOOKALIKES).size());
        }
    }

    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }
}
