package dev.wirecord.serde;

import static dev.wirecord.serde.Topics.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.oracle.broker.SharedBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.test.TestRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the class of a record that has the headers of a share group's dead letter. */
class ShareDeadLettersTest {

    // Each decodes the other's bytes without an error.
    @KafkaEvent(byName = true, typeId = false)
    record Invoice(String id, Long total) {}

    @KafkaEvent(byName = true, typeId = false)
    record Report(String id, Double total) {}

    interface Elsewhere {
        @KafkaEvent(byName = true, typeId = false)
        record Invoice(String id, Double total) {}
    }

    private static final String CLASS = "wirecord.value.class";
    private static final String TOPICS = "wirecord.value.topics";
    private static final String TYPE_HEADER = "wirecord.value.type.header";

    private static final Invoice INVOICE = new Invoice("7", 1999L);
    private static final Report REPORT = new Report("7", 19.99);
    private static final byte[] INVOICE_BYTES =
            WirecordSerializer.of(Invoice.class).serialize("", INVOICE);
    private static final byte[] REPORT_BYTES =
            WirecordSerializer.of(Report.class).serialize("", REPORT);

    private final Map<String, Object> configs =
            new HashMap<>(Map.of(CLASS, Report.class.getName(), TOPICS, "invoices:" + Invoice.class.getName()));

    /** Returns the headers of a record that the group {@code billing} has rejected. The test with a broker checks their keys. */
    private static Headers rejectedIn(String source) {
        return new RecordHeaders()
                .add("__dlq.errors.topic", source.getBytes(UTF_8))
                .add("__dlq.errors.group", "billing".getBytes(UTF_8));
    }

    private WirecordDeserializer<Object> deserializer() {
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs, false);
        return deserializer;
    }

    @ParameterizedTest
    @CsvSource({"dlq.billing, true", "dlq.all, true", "dlq.billing, false"})
    void eachDeadLetterHasTheClassOfItsSourceTopic(String topic, boolean usesTypeHeader) {
        configs.remove(CLASS);
        configs.put(TOPICS, configs.get(TOPICS) + ", reports:" + Report.class.getName());
        configs.put(TYPE_HEADER, usesTypeHeader);
        WirecordDeserializer<Object> deserializer = deserializer();

        assertEquals(INVOICE, deserializer.deserialize(topic, rejectedIn("invoices"), INVOICE_BYTES));
        assertEquals(INVOICE, deserializer.deserialize(topic, rejectedIn("invoices-retry-0"), INVOICE_BYTES));
        assertEquals(REPORT, deserializer.deserialize(topic, rejectedIn("reports"), REPORT_BYTES));
    }

    /** Consumers enable the type header first, so the writer of a derived event may not add it yet. */
    @ParameterizedTest
    @ValueSource(strings = {"dlq.billing", "dlq.reports"})
    void brokersHeaderNeverOverridesTheClassOfAListedTopic(String topic) {
        configs.put(TYPE_HEADER, true);
        assertThrows(
                SerializationException.class,
                () -> deserializer().deserialize(topic, rejectedIn("invoices"), REPORT_BYTES));

        listAsReports(topic);

        assertEquals(REPORT, deserializer().deserialize(topic, rejectedIn("invoices"), REPORT_BYTES));
    }

    @Test
    void keyHasTheKeyClassOfItsSourceTopic() {
        WirecordDeserializer<Object> keys = new WirecordDeserializer<>();
        keys.configure(Map.of("wirecord.key.topics", configs.get(TOPICS)), true);

        assertEquals(INVOICE, keys.deserialize("dlq.billing", rejectedIn("invoices"), INVOICE_BYTES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dlq.all", "acme.dlq.all"})
    void withoutADefaultClassTheTopicMayHaveAnyName(String topic) {
        configs.remove(CLASS);
        WirecordDeserializer<Object> deserializer = deserializer();

        assertEquals(INVOICE, deserializer.deserialize(topic, rejectedIn("invoices"), INVOICE_BYTES));
        for (Headers headers : List.of(
                rejectedIn("unlisted"),
                rejectedIn("invoices").add("wirecord.value.type", "Report".getBytes(UTF_8)),
                new RecordHeaders(),
                new RecordHeaders().add("__dlq.errors.topic", null))) {
            String message = assertThrows(
                            SerializationException.class, () -> deserializer.deserialize(topic, headers, INVOICE_BYTES))
                    .getMessage();
            assertTrue(message.contains("add it to wirecord.value.topics"), message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dlq.billing", "dlq.billing-retry-0"})
    void topicWithAnEntryKeepsIt(String topic) {
        configs.put(TYPE_HEADER, true);
        configs.put(TOPICS, configs.get(TOPICS) + ", dlq.billing:" + Report.class.getName());

        assertEquals(REPORT, deserializer().deserialize(topic, rejectedIn("invoices"), REPORT_BYTES));
    }

    /** Follows the advice for a topic whose records are not dead letters. */
    private void listAsReports(String topic) {
        configs.put(TOPICS, configs.get(TOPICS) + ", " + topic + ":" + Report.class.getName());
    }

    /** The application turns each dead letter into a report, to which Kafka Streams copies the broker's headers. */
    @ParameterizedTest
    @CsvSource({"dlq.reports, false", "dlq.reports, true", "dlq.invoices, false", "reports, false"})
    void eventDerivedFromADeadLetterKeepsItsClass(String output, boolean usesTypeHeader, @TempDir Path state) {
        configs.put(TYPE_HEADER, usesTypeHeader);
        if (!usesTypeHeader) {
            listAsReports(output);
        }
        Properties properties = new Properties();
        properties.putAll(configs);
        properties.putAll(Map.of(
                "state.dir", state.toString(),
                "default.key.serde", Serdes.StringSerde.class,
                "default.value.serde", WirecordSerde.class));
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream("dlq.billing", Consumed.with(Serdes.String(), WirecordSerde.of(Invoice.class)))
                .mapValues(invoice -> new Report(invoice.id(), invoice.total() / 100.0))
                .to(output);

        try (var driver = new TopologyTestDriver(topology.build(), properties)) {
            driver.createInputTopic("dlq.billing", new StringSerializer(), WirecordSerializer.of(Invoice.class))
                    .pipeInput(new TestRecord<>("7", INVOICE, rejectedIn("invoices"), Instant.EPOCH));
            TestRecord<String, Object> report = driver.createOutputTopic(
                            output, new StringDeserializer(), deserializer())
                    .readRecord();

            assertEquals(
                    "invoices",
                    new String(report.headers().lastHeader("__dlq.errors.topic").value(), UTF_8));
            assertEquals(REPORT, report.value());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "monitor-totals-repartition, other, ''",
        "dlq.monitor-store-changelog, other, ''",
        "dlq.billing, wirecord.value.type, Report",
        "dlq.reports_retry_1000, delayed-retry-topic, reports"
    })
    void recordThatTheBrokerCannotHaveWrittenKeepsTheDefaultClass(String topic, String key, String value) {
        configs.put(TYPE_HEADER, true);
        Headers headers = rejectedIn("invoices").add(key, value.getBytes(UTF_8));

        assertEquals(REPORT, deserializer().deserialize(topic, headers, REPORT_BYTES));
    }

    /** During a migration, consumers enable the type header while producers still write JSON. */
    @Test
    void derivedEventInThePreviousFormatKeepsTheDefaultClass() {
        configs.put(TYPE_HEADER, true);
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>()
                .withFallback(FallbackFormat.JSON, new StringDeserializer(), json -> REPORT);
        deserializer.configure(configs, false);

        assertEquals(REPORT, deserializer.deserialize("dlq.reports", rejectedIn("invoices"), "{}".getBytes(UTF_8)));
    }

    @Test
    void defaultClassThatIsACopyOfTheSourcesEventIsKept(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("Invoice.json"),
                SchemaPrinter.print(ShareDeadLettersTest_InvoiceCodec.INSTANCE.schema()));
        Class<?> copy = Generation.compile(
                directory.resolve("copy"),
                "Amount",
                "@KafkaEvent(byName = true, typeId = false, copyOf = \"Invoice.json\") public record Amount(Long total, TaggedFields unknown) {}",
                "-Awirecord.schemas=" + directory);
        configs.put(CLASS, copy);

        Object amount = deserializer().deserialize("dlq.billing", rejectedIn("invoices"), INVOICE_BYTES);

        assertInstanceOf(copy, amount);
        assertEquals(1999L, Generation.get(amount, "total"));
    }

    @Test
    void aDeadLetterOfAnotherEventIsNotReadAsTheDefaultClass() {
        WirecordDeserializer<Object> deserializer = deserializer();

        assertEquals(REPORT, deserializer.deserialize("dlq.all", rejectedIn("reports"), REPORT_BYTES));
        assertEquals(
                "Failed to deserialize data from topic dlq.all: the record would be read as " + Report.class.getName()
                        + ", but its header __dlq.errors.topic names invoices, whose class is "
                        + Invoice.class.getName() + ". If dlq.all is a retry or dead letter topic, list all"
                        + " other topics in wirecord.value.topics, and remove wirecord.value.class. Otherwise add"
                        + " dlq.all to wirecord.value.topics",
                assertThrows(
                                SerializationException.class,
                                () -> deserializer.deserialize("dlq.all", rejectedIn("invoices"), REPORT_BYTES))
                        .getMessage());
    }

    /** The broker config errors.deadletterqueue.topic.name.prefix allows other names. */
    @Test
    void aDeadLetterOfAnotherEventIsRejectedInATopicWithAnyName() {
        assertThrows(
                SerializationException.class,
                () -> deserializer().deserialize("failed", rejectedIn("invoices"), INVOICE_BYTES));
    }

    @Test
    void aDeadLetterOfAnotherEventWithTheSameNameIsRejected() {
        configs.put(CLASS, Elsewhere.Invoice.class.getName());

        assertThrows(
                SerializationException.class,
                () -> deserializer().deserialize("dlq.all", rejectedIn("invoices"), INVOICE_BYTES));
    }

    @Test
    void copiedHeadersDoNotLiftTheSerializersCeiling() {
        configs.put(TYPE_HEADER, true);
        configs.put(TOPICS, "orders:" + Order.class.getName() + ":0-0");
        WirecordSerializer<Object> serializer = new WirecordSerializer<>();
        serializer.configure(configs, false);
        Order needsVersion1 = new Order("a", 1, Optional.of("n"));

        assertThrows(
                SerializationException.class, () -> serializer.serialize("audit", rejectedIn("orders"), needsVersion1));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"share-typed, dlq.share-all, true", "share-untyped, dlq.share-untyped, false"})
    void brokersDeadLetterIsReadAsTheRejectedEvent(String group, String deadLetters, boolean usesTypeHeader)
            throws Exception {
        String source = group + "-invoices";
        configs.remove(CLASS);
        configs.put("bootstrap.servers", SharedBroker.get().bootstrapServers());
        configs.put("key.serializer", StringSerializer.class);
        configs.put("key.deserializer", StringDeserializer.class);
        configs.put("value.serializer", WirecordSerializer.class);
        configs.put("value.deserializer", WirecordDeserializer.class);
        configs.put(TOPICS, source + ":" + Invoice.class.getName());
        configs.put(TYPE_HEADER, usesTypeHeader);
        createTopicsAndGroup(source, deadLetters, group);
        try (var producer = new KafkaProducer<String, Object>(configs)) {
            Topics.send(producer, source, "7", INVOICE);
        }

        rejectFirstRecord(source, group);

        try (var consumer = new KafkaConsumer<String, Object>(configs)) {
            ConsumerRecord<String, Object> deadLetter =
                    Topics.read(consumer, deadLetters, 0, 1).get(0);
            assertNull(deadLetter.headers().lastHeader("wirecord.value.type"));
            assertEquals(INVOICE, deadLetter.value());
        }
    }

    private void createTopicsAndGroup(String source, String deadLetters, String group) throws Exception {
        try (Admin admin = Admin.create(configs)) {
            NewTopic queue = new NewTopic(deadLetters, 1, (short) 1)
                    .configs(Map.of("errors.deadletterqueue.group.enable", "true"));
            admin.createTopics(List.of(new NewTopic(source, 1, (short) 1), queue))
                    .all()
                    .get(TIMEOUT.toSeconds(), SECONDS);
            List<AlterConfigOp> groupConfigs = List.of(
                    set("share.auto.offset.reset", "earliest"),
                    set("errors.deadletterqueue.topic.name", deadLetters),
                    set("errors.deadletterqueue.copy.record.enable", "true"));
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), groupConfigs))
                    .all()
                    .get(TIMEOUT.toSeconds(), SECONDS);
        }
    }

    private static AlterConfigOp set(String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    }

    private void rejectFirstRecord(String topic, String group) {
        Map<String, Object> shareConfigs = new HashMap<>(configs);
        shareConfigs.putAll(Map.of("group.id", group, "share.acknowledgement.mode", "explicit"));
        try (var consumer = new KafkaShareConsumer<String, Object>(shareConfigs)) {
            consumer.subscribe(List.of(topic));
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            ConsumerRecords<String, Object> records = ConsumerRecords.empty();
            while (records.isEmpty()) {
                assertTrue(System.nanoTime() - deadline < 0, "timed out reading " + topic);
                records = consumer.poll(Duration.ofMillis(100));
            }
            records.forEach(record -> consumer.acknowledge(record, AcknowledgeType.REJECT));
            consumer.commitSync(TIMEOUT);
        }
    }
}
