package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.serde.TopicMappingTest.Cancelled;
import dev.wirecord.serde.TopicMappingTest.Payment;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what frameworks do to a serializer. The topic names are the defaults in their sources. */
class FrameworksTest {

    private static final Logger LOG = Logger.getLogger(WirecordSerde.class.getName());
    private static final Order NOTED = new Order("a", 1, Optional.of("n"));
    private static final byte[] JSON = "{}".getBytes(UTF_8);
    private static final String TOPICS =
            "orders:" + Order.class.getName() + ":0-0, payments:" + Payment.class.getName();

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private WirecordSerializer<Object> serializer = new WirecordSerializer<>();

    @BeforeEach
    void configure() {
        LOG.setFilter(record -> !warnings.add(record.getMessage()));
        serializer.configure(Map.of("wirecord.value.topics", TOPICS), false);
    }

    @AfterEach
    void restoreLog() {
        LOG.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead-letter-topic-orders-in", "error.orders.billing", "shop-dlt", "shop.DLT"})
    void aDeadLetterTopicTakesEveryListedClassAndVersion(String topic) {
        Payment paid = new Payment.Paid(2);

        assertArrayEquals(serializer.serialize("payments", paid), serializer.serialize(topic, paid));
        assertEquals(NOTED, OrderCodec.INSTANCE.decodeWithVersion(serializer.serialize(topic, NOTED)));
        assertSame(JSON, serializer.serialize(topic, JSON));
        assertEquals(List.of(), warnings);
        assertThrows(SerializationException.class, () -> serializer.serialize(topic, new Cancelled(null, "unlisted")));
    }

    @Test
    void aCeilingAppliesToRetriesButNotToDeadLetters() {
        assertThrows(SerializationException.class, () -> serializer.serialize("orders", NOTED));
        assertTrue(assertThrows(SerializationException.class, () -> serializer.serialize("orders_retry_1000", NOTED))
                .getMessage()
                .contains("note"));
        assertEquals(NOTED, OrderCodec.INSTANCE.decodeWithVersion(serializer.serialize("orders-dlt", NOTED)));
    }

    @Test
    void aSingleVersionDoesNotApplyToDeadLetters() {
        WirecordSerializer<Object> single = new WirecordSerializer<>();
        single.configure(Map.of("wirecord.value.class", Order.class.getName(), "wirecord.value.version", "0"), false);

        assertThrows(SerializationException.class, () -> single.serialize("orders", NOTED));
        assertEquals(NOTED, OrderCodec.INSTANCE.decodeWithVersion(single.serialize("orders-dlt", NOTED)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"errors", "error.orders", "dead-letter-topic-", "shop-retry"})
    void anyOtherUnmappedTopicIsAnError(String topic) {
        assertThrows(SerializationException.class, () -> serializer.serialize(topic, new Payment.Paid(2)));
    }

    @Test
    void logsARejectedValueOnceForEachTopicAndCause() {
        for (int i = 0; i < 3; i++) {
            Order tooLong = new Order("a".repeat(40_000 + i), 1, Optional.empty());
            assertThrows(SerializationException.class, () -> serializer.serialize("orders", NOTED));
            assertThrows(SerializationException.class, () -> serializer.serialize("orders", tooLong));
            assertThrows(ClassCastException.class, () -> serializer.serialize("payments", NOTED));
            assertThrows(SerializationException.class, () -> serializer.serialize("failed", NOTED));
            assertThrows(SerializationException.class, () -> serializer.serialize("parked", NOTED));
        }

        assertLinesMatch(
                List.of(
                        "(?!.*(lost|Quarkus)).* topic orders: .*note.*\\. This is logged once for each topic and cause",
                        ".* topic orders: .*item.*",
                        ".* topic payments: expected .*",
                        ".* topic failed: no record class .*",
                        ".* topic parked: no record class .*"),
                warnings);
    }

    @Test
    void bytesWithASourceHeaderPassWithoutAWarning() {
        Headers headers = new RecordHeaders().add("dead-letter-topic", "orders".getBytes(UTF_8));

        assertSame(JSON, serializer.serialize("failed", headers, JSON));
        assertEquals(List.of(), warnings);
    }

    @Test
    void bytesForARegularTopicPassWithOneWarning() {
        for (String topic : List.of("orders", "orders", "orders-retry-0")) {
            assertSame(JSON, serializer.serialize(topic, JSON));
        }

        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).matches("A value for topic orders .*use-native-encoding=true"), warnings.get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "wirecord.value.topic, wirecord.value.topics",
        "wirecord.topics, wirecord.value.topics",
        "wirecord.keys.class, wirecord.key.class",
        "wirecord.value.fallback-format, wirecord.value.fallback.format"
    })
    void anUnknownConfigGetsOneWarningWithTheNearestName(String unknown, String nearest) {
        Map<String, String> configs = Map.of("wirecord.value.topics", TOPICS, unknown, "x", "linger.ms", "1");
        serializer.configure(configs, false);
        new WirecordDeserializer<>().configure(configs, false);

        assertEquals(List.of("Unknown config " + unknown + " is ignored. Did you mean " + nearest + "?"), warnings);
    }

    @Test
    @Tag("slow")
    void aReloadedClassHasItsOwnCodecAndItsLoaderIsNotKept(@TempDir Path directory) throws Exception {
        Class<?> base = Generation.compile(
                directory.resolve("base"), "News", "@KafkaEvent(byName = false) public record News(byte id) {}");
        serializer = new WirecordSerializer<>();
        serializer.configure(Map.of("wirecord.value.class", base), false);

        Reference<ClassLoader> restart = sendReloaded(directory.resolve("restart"));

        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (restart.get() != null && System.nanoTime() - deadline < 0) {
            System.gc();
        }
        assertNull(restart.get());
        assertThrows(ClassCastException.class, () -> serializer.serialize("news", NOTED));
    }

    private Reference<ClassLoader> sendReloaded(Path directory) throws Exception {
        Class<?> edited = Generation.compile(
                directory, "News", "@KafkaEvent(byName = false) public record News(byte id, byte page) {}");
        byte[] bytes = serializer.serialize("news", Generation.create(edited, (byte) 7, (byte) 8));
        assertEquals("0001070800", HexFormat.of().formatHex(bytes));
        return new WeakReference<>(edited.getClassLoader());
    }
}
