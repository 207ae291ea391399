package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a consumer that migrates only some of its topics. */
class FallbackTopicsTest {

    private static final String TOPICS = "wirecord.value.fallback.topics";
    private static final Order ORDER = new Order("tea", 3, Optional.empty());
    private static final byte[] JSON = "{}".getBytes(UTF_8);

    private final Map<String, Object> configs = new HashMap<>(Map.of(
            "wirecord.value.topics",
            "orders:" + Order.class.getName() + ", prices-retry:" + Order.class.getName(),
            "wirecord.value.fallback.deserializer",
            StringDeserializer.class,
            "wirecord.value.fallback.format",
            "json",
            TOPICS,
            "prices, notes"));

    private WirecordDeserializer<Object> deserializer() {
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs, false);
        return deserializer;
    }

    @ParameterizedTest
    @ValueSource(strings = {"prices", "notes", "prices-dlt", "notes-retry-0"})
    void theFallbackReadsEveryValueOfItsTopics(String topic) {
        try (CapturedLog log = new CapturedLog(WirecordSerde.class)) {
            assertEquals("{}", deserializer().deserialize(topic, JSON));
            configs.put("wirecord.value.class", Order.class);
            assertEquals("plain", deserializer().deserialize(topic, "plain".getBytes(UTF_8)));

            assertEquals(List.of(), log.lines());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "prices-retry", "prices-retry-dlt"})
    void anEntryKeepsItsClass(String topic) {
        byte[] bytes = WirecordSerializer.of(Order.class, 0).serialize(topic, ORDER);

        assertEquals(ORDER, deserializer().deserialize(topic, bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prices_retry_1000", "error.prices.billing", "dead-letter-topic-prices"})
    void aTopicWithoutAStandardSuffixMustBeListed(String topic) {
        assertThrows(SerializationException.class, () -> deserializer().deserialize(topic, JSON));

        configs.put(TOPICS, "prices, " + topic);

        assertEquals("{}", deserializer().deserialize(topic, JSON));
    }

    @Test
    void anyOtherTopicIsAnErrorThatIsLoggedOnce() {
        WirecordDeserializer<Object> deserializer = deserializer();
        try (CapturedLog log = new CapturedLog(WirecordSerde.class)) {
            for (int i = 0; i < 2; i++) {
                String message = assertThrows(
                                SerializationException.class, () -> deserializer.deserialize("audit", JSON))
                        .getMessage();
                assertTrue(message.contains(TOPICS), message);
            }

            assertLinesMatch(List.of("WARNING .* topic audit: .*" + TOPICS + ".*"), log.lines());
        }
    }

    @ParameterizedTest
    @CsvSource({"orders, must not also be in wirecord.value.topics", "prices.*, must be an exact topic name"})
    void rejectsAnInvalidTopic(String topic, String problem) {
        configs.put(TOPICS, topic);

        String message = assertThrows(ConfigException.class, this::deserializer).getMessage();
        assertTrue(message.contains(problem), message);
    }

    @Test
    void requiresAFallback() {
        configs.remove("wirecord.value.fallback.deserializer");
        configs.remove("wirecord.value.fallback.format");

        String message = assertThrows(ConfigException.class, this::deserializer).getMessage();
        assertTrue(message.startsWith("Missing required config wirecord.value.fallback.deserializer"), message);
    }
}
