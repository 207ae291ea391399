package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Several topics, and several event types, through one serializer and one deserializer. */
class TopicMappingTest {

    @KafkaEvent(byName = false)
    record Cancelled(UUID id, String reason) {}

    /** Has the same bytes as {@link Cancelled}. */
    @KafkaEvent(byName = false)
    record Invoiced(UUID id, String text) {}

    @KafkaEvent(byName = false)
    sealed interface Payment {
        @KafkaCode(0)
        record Started(String customer) implements Payment {}

        @KafkaCode(1)
        record Paid(int cents) implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    private static final Cancelled CANCELLED = new Cancelled(new UUID(1, 2), "a");
    private static final Invoiced INVOICED = new Invoiced(new UUID(1, 2), "a");
    private static final Order NOTED = new Order("a", 1, Optional.of("n"));
    private static final byte[] BYTES = WirecordSerializer.of(Cancelled.class).serialize("any", CANCELLED);

    private final Map<String, Object> configs = new HashMap<>(Map.of(
            "wirecord.value.topics",
            "cancellations:" + Cancelled.class.getName() + ", shop.invoices : " + Invoiced.class.getName()
                    + ",\n payments:" + Payment.class.getName()));
    private WirecordSerializer<Object> serializer = new WirecordSerializer<>();
    private WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();

    private void configure() {
        serializer = new WirecordSerializer<>();
        deserializer = new WirecordDeserializer<>();
        serializer.configure(configs, false);
        deserializer.configure(configs, false);
    }

    private Object send(String topic, Object value) {
        return deserializer.deserialize(topic, serializer.serialize(topic, value));
    }

    private static void assertFails(Class<? extends RuntimeException> type, String text, Executable call) {
        String message = assertThrows(type, call).toString();
        assertTrue(message.contains(text), message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "-dlt", ".DLT", ".dlq", "_dlq", "-retry", "-retry-0", "-retry-16000-1", "-retry-1000-dlt"})
    void aTopicAndItsRetryAndDeadLetterTopicsHaveOneClass(String suffix) {
        configs.put("wirecord.value.class", Payment.class);
        configure();

        assertEquals(CANCELLED, send("cancellations" + suffix, CANCELLED));
        assertEquals(INVOICED, send("shop.invoices" + suffix, INVOICED));
    }

    @Test
    void aSealedEventTakesAndReturnsEachCase() {
        configure();

        assertEquals(
                "0001010106010000000200" + "00",
                HexFormat.of().formatHex(serializer.serialize("payments", new Payment.Paid(2))));
        for (Payment payment : List.of(new Payment.Started(null), new Payment.Paid(2))) {
            assertEquals(payment, send("payments", payment));
        }
    }

    @Test
    void anExactNameComesFirst() {
        configs.put(
                "wirecord.value.topics",
                List.of("a:" + Cancelled.class.getName(), "a-retry:" + Invoiced.class.getName()));
        configure();

        assertEquals(INVOICED, deserializer.deserialize("a-retry", BYTES));
        assertEquals(INVOICED, deserializer.deserialize("a-retry-dlt", BYTES));
        assertEquals(CANCELLED, deserializer.deserialize("a-dlt", BYTES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "cancellations-audit", "cancellations2", "cancellationsdlt", "shop", "-dlt"})
    void anUnmappedTopicHasTheCommonClassOrIsAnError(String topic) {
        configure();

        String advice = "topic " + topic + ": no record class is configured for this"
                + " topic: add it to wirecord.value.topics, or set wirecord.value.class";
        assertFails(SerializationException.class, advice, () -> serializer.serialize(topic, CANCELLED));
        assertFails(SerializationException.class, advice, () -> deserializer.deserialize(topic, BYTES));
        assertNull(serializer.serialize(topic, null));
        assertSame(BYTES, serializer.serialize(topic, BYTES));

        configs.put("wirecord.value.class", Invoiced.class);
        configure();
        assertEquals(INVOICED, send(topic, INVOICED));
        assertEquals(INVOICED, deserializer.deserialize(null, BYTES));
    }

    @Test
    void anotherTopicsClassIsAWrongClass() {
        configure();

        assertFails(
                ClassCastException.class,
                "expected " + Cancelled.class.getName(),
                () -> serializer.serialize("cancellations-dlt", INVOICED));
        assertSame(BYTES, serializer.serialize("cancellations-dlt", BYTES));
    }

    @Test
    void keysHaveTheirOwnConfig() {
        configs.put("wirecord.key.topics", "cancellations:" + Invoiced.class.getName());
        deserializer.configure(configs, true);

        assertEquals(INVOICED, deserializer.deserialize("cancellations", BYTES));
        assertFails(SerializationException.class, "wirecord.key.topics", () -> deserializer.deserialize("b", BYTES));
    }

    @Test
    void versionsBelongToAnEntryOrToTheCommonClass() {
        String order = Order.class.getName();
        configs.put("wirecord.value.class", order);
        configs.put("wirecord.value.version", "0-0");
        configs.put("wirecord.value.topics", "a:" + order + ", a-dlt:" + order + ":0+, b:" + Cancelled.class.getName());
        configure();

        assertFails(SerializationException.class, "note", () -> serializer.serialize("a", NOTED));
        assertEquals(NOTED, send("a-dlt", NOTED));
        assertEquals(CANCELLED, send("b", CANCELLED));

        configs.remove("wirecord.value.class");
        assertFails(ConfigException.class, "it applies only to wirecord.value.class", this::configure);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders                               | must be topic:class
            orders=ORDER                         | must be topic:class
            orders*:ORDER:0+                     | with an exact topic name
            orders:ORDER:0+,                     | must be topic:class
            orders:shop.Missing                  | shop.Missing
            orders:java.lang.String              | no codec for java.lang.String
            orders:ORDER                         | write topic:class:versions
            orders:ORDER:2+                      | it has versions 0-1
            orders:ORDER:0+, orders:ORDER:0+     | listed twice
            ''                                   | Missing required config wirecord.value.class
            """)
    void anInvalidListIsAConfigError(String topics, String reason) {
        configs.put("wirecord.value.topics", topics.replace("ORDER", Order.class.getName()));

        assertFails(ConfigException.class, reason, this::configure);
        assertFails(ConfigException.class, "wirecord.value.topics", this::configure);
    }

    @Test
    void aYamlListIsNotIgnored() {
        configs.clear();
        configs.put("wirecord.value.class", Invoiced.class);
        configs.put("wirecord.value.topics.0", "cancellations:" + Cancelled.class.getName());

        assertFails(ConfigException.class, "one comma-separated list", this::configure);
    }
}
