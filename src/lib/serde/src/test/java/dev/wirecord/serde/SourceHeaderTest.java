package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.serde.TopicMappingTest.Cancelled;
import dev.wirecord.serde.TopicMappingTest.Invoiced;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.support.KafkaHeaders;

/** Tests how the headers of a republished record select its class. The header names are from the frameworks' sources. */
class SourceHeaderTest {

    // The two have the same bytes, so a deserializer that selects the wrong class does not fail.
    private static final Cancelled CANCELLED = new Cancelled(new UUID(1, 2), "a");
    private static final Invoiced INVOICED = new Invoiced(new UUID(1, 2), "a");
    private static final Order NOTED = new Order("a", 1, Optional.of("n"));

    private final Map<String, Object> configs = new HashMap<>(Map.of(
            "wirecord.value.topics",
            "cancellations:" + Cancelled.class.getName() + ", invoices:" + Invoiced.class.getName() + ", orders:"
                    + Order.class.getName() + ":0-0"));
    private final WirecordSerializer<Object> serializer = new WirecordSerializer<>();
    private final WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();

    /** Parses headers such as {@code "name=value name=value"}. */
    private static Headers headers(String text) {
        Headers headers = new RecordHeaders();
        for (String header : text.split(" ", -1)) {
            int separator = header.indexOf('=');
            if (separator > 0) {
                headers.add(
                        header.substring(0, separator),
                        header.substring(separator + 1).getBytes(UTF_8));
            }
        }
        return headers;
    }

    private byte[] write(String topic, String headers, Object value) {
        serializer.configure(configs, false);
        return serializer.serialize(topic, headers(headers), value);
    }

    private void assertRoundTrip(String topic, String headers, Object value) {
        byte[] bytes = write(topic, headers, value);
        deserializer.configure(configs, false);

        assertEquals(value, deserializer.deserialize(topic, headers(headers), bytes));
        assertEquals(value, deserializer.deserialize(topic, headers(headers), ByteBuffer.wrap(bytes)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                KafkaHeaders.DLT_ORIGINAL_TOPIC,
                KafkaHeaders.ORIGINAL_TOPIC,
                "x-original-topic",
                "dead-letter-topic",
                "delayed-retry-topic"
            })
    void anUnlistedTopicHasTheClassOfEachRecordsSource(String header) {
        assertRoundTrip("failed", header + "=cancellations", CANCELLED);
        assertRoundTrip("failed", header + "=invoices", INVOICED);
        assertRoundTrip("failed", header + "=orders", NOTED);
    }

    @ParameterizedTest
    @CsvSource({
        "failed, delayed-retry-topic=later_20 delayed-retry-topic=later_10 delayed-retry-topic=invoices",
        "failed, dead-letter-topic=invoices dead-letter-topic=cancellations",
        "failed, kafka_dlt-original-topic=cancellations kafka_dlt-original-topic=invoices",
        "failed, x-original-topic=invoices x-original-topic=later",
        "failed, kafka_dlt-original-topic=invoices-retry-0",
        // A channel that has the name of another topic.
        "cancellations_retry_1000, delayed-retry-topic=invoices",
        "invoices_retry_1000, delayed-retry-topic=unlisted"
    })
    void theNewestListedSourceCounts(String topic, String headers) {
        assertRoundTrip(topic, headers, INVOICED);
    }

    @ParameterizedTest
    @ValueSource(strings = {KafkaHeaders.DLT_ORIGINAL_TOPIC, KafkaHeaders.ORIGINAL_TOPIC, "x-original-topic"})
    void aListedTopicsRetryTopicOverridesAnUnrelatedSpringHeader(String header) {
        assertRoundTrip("invoices_retry_1000", header + "=cancellations", INVOICED);
        assertRoundTrip("invoices_retry_1000-dlt", header + "=cancellations", INVOICED);
        assertRoundTrip("unlisted_retry_1000", header + "=cancellations", CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({
        "dead-letter-topic-in, dead-letter-topic=invoices",
        "in_retry_2000, delayed-retry-topic=in_retry_1000 delayed-retry-topic=invoices",
        "invoices_retry_1, kafka_original-topic=invoices",
        "error.invoices.billing, x-original-topic=invoices"
    })
    void aConfirmedNameOverridesTheCommonClass(String topic, String headers) {
        configs.put("wirecord.value.class", Cancelled.class);

        assertRoundTrip(topic, headers, INVOICED);
        assertRoundTrip(topic, "", CANCELLED);
        assertThrows(ClassCastException.class, () -> write(topic, "", INVOICED));
    }

    @ParameterizedTest
    @CsvSource({
        "cancellations, dead-letter-topic=invoices",
        "cancellations-dlt, kafka_dlt-original-topic=invoices",
        "audit, dead-letter-topic=cancellations",
        "audit, dead-letter-topic=unlisted",
        "audit, dead-letter-topic=invoices wirecord.value.type=Cancelled",
        "audit-dlt, kafka_dlt-original-topic=audit x-original-topic=invoices",
        "shop-totals-repartition, kafka_dlt-original-topic=invoices",
        "shop-totals-changelog, kafka_dlt-original-topic=invoices",
        "invoices_retry_1-dlt, ''"
    })
    void aCopiedHeaderOverridesNoConfig(String topic, String headers) {
        configs.put("wirecord.value.class", Cancelled.class);

        assertRoundTrip(topic, headers, CANCELLED);
    }

    @ParameterizedTest
    @CsvSource({
        "failed, dead-letter-topic=invoices",
        "failed, dead-letter-topic=invoices wirecord.value.type=Invoiced",
        "failed, kafka_dlt-original-topic=invoices-retry-0",
        "failed, delayed-retry-topic=later_10 delayed-retry-topic=invoices",
        "audit-dlt, kafka_dlt-original-topic=invoices",
        "error.reports.v1, x-original-topic=invoices"
    })
    void aRecordFromTheTopicOfAnotherEventIsRejectedUntilTheConfigsDecide(String topic, String headers) {
        byte[] bytes = WirecordSerializer.of(Invoiced.class).serialize(topic, INVOICED);
        Map<String, Object> withClass = new HashMap<>(configs);
        withClass.put("wirecord.value.class", Cancelled.class);

        String message = assertThrows(SerializationException.class, () -> read(withClass, topic, headers, bytes))
                .getMessage();

        assertTrue(message.contains("its header " + headers.substring(0, headers.indexOf('=')) + " names"), message);
        assertTrue(
                message.endsWith("If " + topic + " is a retry or dead letter topic, list all other topics in"
                        + " wirecord.value.topics, and remove wirecord.value.class. Otherwise add " + topic
                        + " to wirecord.value.topics"),
                message);
        assertEquals(INVOICED, read(configs, topic, headers, bytes));
        withClass.put(
                "wirecord.value.topics",
                configs.get("wirecord.value.topics") + ", " + topic + ":" + Cancelled.class.getName());
        assertEquals(CANCELLED, read(withClass, topic, headers, bytes));
    }

    @Test
    void aKeyFromTheTopicOfAnotherKeyIsRejected() {
        byte[] bytes = write("invoices", "", INVOICED);
        deserializer.configure(
                Map.of(
                        "wirecord.key.class",
                        Cancelled.class,
                        "wirecord.key.topics",
                        "invoices:" + Invoiced.class.getName()),
                true);

        String message = assertThrows(
                        SerializationException.class,
                        () -> deserializer.deserialize("failed", headers("x-original-topic=invoices"), bytes))
                .getMessage();

        assertTrue(message.contains("in wirecord.key.topics, and remove wirecord.key.class"), message);
    }

    private static Object read(Map<String, Object> configs, String topic, String headers, byte[] bytes) {
        try (WirecordDeserializer<Object> reader = new WirecordDeserializer<>()) {
            reader.configure(configs, false);
            return reader.deserialize(topic, headers(headers), bytes);
        }
    }

    @ParameterizedTest
    @CsvSource({"error.reports.v1, x-original-topic=reports", "dead-letter-topic-in, dead-letter-topic=reports"})
    void onlyAConfirmedNameOverridesTheCommonCeiling(String topic, String headers) {
        configs.put("wirecord.value.class", Order.class);
        configs.put("wirecord.value.version", "0-0");

        assertRoundTrip(topic, headers, NOTED);
        assertThrows(SerializationException.class, () -> write(topic, "", NOTED));
        assertThrows(SerializationException.class, () -> write(topic, "x-original-topic=audit", NOTED));
        assertThrows(SerializationException.class, () -> write("audit", headers, NOTED));
    }

    @Test
    void aRetryIgnoresTheCeilingOfItsSourceButAnEntryKeepsIt() {
        assertRoundTrip("orders-retry-0", "kafka_original-topic=orders", NOTED);
        assertThrows(SerializationException.class, () -> write("orders", "kafka_original-topic=orders", NOTED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "dead-letter-topic=", "dead-letter-topic=unlisted", "dead-letter-topic=cancellations"})
    void anUnlistedTopicWithoutAMatchingSourceIsAnError(String headers) {
        String message = assertThrows(SerializationException.class, () -> write("audit", headers, INVOICED))
                .getMessage();

        assertTrue(message.contains("add it to wirecord.value.topics"), message);
    }

    @Test
    void aHeaderWithoutAValueIsIgnored() {
        byte[] bytes = write("invoices", "", INVOICED);
        deserializer.configure(configs, false);
        Headers headers = headers("x-original-topic=invoices").add("x-original-topic", null);

        assertEquals(INVOICED, deserializer.deserialize("failed", headers, bytes));
    }

    /** Kafka allows 249 characters in a topic name. */
    @Test
    void aHeaderCountsUpToTheLengthOfTheLongestTopicName() {
        String longest = "t".repeat(249);

        assertEquals(
                List.of(new SourceHeader("x-original-topic", longest)),
                SourceHeader.of(headers("x-original-topic=" + longest)));
        assertEquals(List.of(), SourceHeader.of(headers("x-original-topic=" + longest + "t")));
    }
}
