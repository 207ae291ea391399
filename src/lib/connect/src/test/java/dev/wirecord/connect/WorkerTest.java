package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.wirecord.connect.Messages.OldOrder;
import dev.wirecord.connect.Messages.Order;
import dev.wirecord.connect.Messages.OrderKey;
import dev.wirecord.connect.Messages.Payment;
import dev.wirecord.connect.Messages.Refund;
import dev.wirecord.connect.Messages.Status;
import dev.wirecord.oracle.broker.SharedBroker;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's configs in a real worker, with a sink that feeds a source. */
@Tag("slow")
class WorkerTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String servers = SharedBroker.get().bootstrapServers();
    private final Map<String, Object> client = Map.of("bootstrap.servers", servers);

    @Test
    void copiesTwoGenerationsAndSendsBadRecordsToTheDeadLetterQueue(@TempDir Path directory) throws Exception {
        byte[] key = bytes(new OrderKey(7));
        byte[] old = bytes(new OldOrder("ann", new BigDecimal("19.90"), Instant.EPOCH, Status.PAID));
        byte[] current = bytes(new Order("bob", BigDecimal.TEN, Instant.EPOCH, Status.NEW, 9, "SALE"));
        byte[] json = "{}".getBytes(UTF_8);
        byte[] truncated = Arrays.copyOf(current, 9);
        byte[] refund = bytes(new Refund(new BigDecimal("0.25"), new Payment.Card("t")));
        createTopics("orders", "orders-copy", "orders-dlq", "shop.refunds", "shop.refunds-copy");
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (byte[] value : new byte[][] {old, json, current, truncated, null, old}) {
                producer.send(new ProducerRecord<>("orders", key, value)).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
            producer.send(new ProducerRecord<>("shop.refunds", key, withUnknownTag(refund)))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }

        try (Worker worker = start(directory)) {
            List<ConsumerRecord<byte[], byte[]>> copies = read(worker, "orders-copy", 4);
            List<ConsumerRecord<byte[], byte[]>> dead = read(worker, "orders-dlq", 2);
            List<ConsumerRecord<byte[], byte[]>> refunds = read(worker, "shop.refunds-copy", 1);

            assertEquals(List.of(hex(old), hex(current), hex(null), hex(old)), values(copies));
            copies.forEach(copy -> assertEquals(hex(key), hex(copy.key())));
            assertEquals(header(copies.get(0), "schema"), header(copies.get(1), "schema"));
            assertEquals("[String, String, Date, String, Integer, String]", header(copies.get(0), "types"));
            assertEquals("Order", header(copies.get(0), "wirecord.value.type"));
            assertEquals("Refund", header(refunds.get(0), "wirecord.value.type"));
            assertEquals(List.of(hex(refund)), values(refunds));
            assertEquals("[BigDecimal, Struct]", header(refunds.get(0), "types"));
            assertEquals(List.of(hex(json), hex(truncated)), values(dead));
            for (ConsumerRecord<byte[], byte[]> record : dead) {
                assertEquals(
                        "org.apache.kafka.connect.errors.DataException",
                        header(record, "__connect.errors.exception.class.name"));
                assertTrue(header(record, "__connect.errors.exception.message").contains("from topic orders: Order"));
            }
            assertTrue(worker.log().contains("expected a Struct or a Map, but was java.lang.String"), worker.log());
            String log = worker.logFile();
            assertTrue(log.contains("WARN [sink|task-0] Dropping unknown tagged fields from topic shop.refunds"), log);
            assertTrue(log.contains("WARN [sink|task-0] Unknown config schemas.enable is ignored"), log);
        }
    }

    /** Replaces the empty tag section at the end of a value with one that has tag 99. */
    private static byte[] withUnknownTag(byte[] value) {
        return ByteBuffer.allocate(value.length + 2)
                .put(value, 0, value.length - 1)
                .put(new byte[] {1, 99, 0})
                .array();
    }

    private Worker start(Path directory) throws IOException {
        for (Class<?> type : List.of(Order.class, OrderKey.class, Refund.class)) {
            Files.writeString(directory.resolve(type.getSimpleName() + ".json"), Messages.schemaText(type));
        }
        // This worker lacks Debezium; DebeziumTest checks that block.
        String manual = Page.read("reference/connect.md").blocks("properties").stream()
                .filter(block -> !block.contains("io.debezium"))
                .collect(Collectors.joining("\n"))
                .replace("/etc/kafka/schemas/", "");
        String sink = "name=sink\ntopics=orders,shop.refunds\nconnector.class=" + Bridge.Sink.class.getName();
        String source = "name=source\nerrors.log.enable=true\nconnector.class=" + Bridge.Source.class.getName();
        // These events are stored by position, so only the type header identifies them.
        String configs = "value.converter.type.header=true\n" + manual;
        return new Worker(
                directory,
                servers,
                sink + "\nvalue.converter.schemas.enable=false\n" + configs,
                source + "\n" + configs.replace("shop.refunds", "shop.refunds-copy"));
    }

    private void createTopics(String... names) throws Exception {
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(Stream.of(names)
                            .map(name -> new NewTopic(name, 1, (short) 1))
                            .toList())
                    .all()
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> read(Worker worker, String topic, int count) throws IOException {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        Map<String, Object> configs = Map.of("bootstrap.servers", servers, "fetch.max.wait.ms", 50);
        try (var consumer = new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (records.size() < count) {
                if (!worker.isAlive() || System.nanoTime() - deadline > 0) {
                    fail(topic + " has " + records.size() + " of " + count + " records. Worker log:\n" + worker.log());
                }
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            }
        }
        return records;
    }

    private static List<String> values(List<ConsumerRecord<byte[], byte[]>> records) {
        return records.stream().map(record -> hex(record.value())).toList();
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        return new String(record.headers().lastHeader(name).value(), UTF_8);
    }

    private static String hex(byte @Nullable [] bytes) {
        return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
    }
}
