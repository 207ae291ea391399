package dev.wirecord.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default configs, a reader rejects another event, and selects among several classes by the type id. */
class TypeIdTest {

    @KafkaEvent(byName = true)
    record Booking(String id, Long fee, TaggedFields unknown) {}

    @KafkaEvent(byName = true)
    record Reversal(String id, Double fee, TaggedFields unknown) {}

    @KafkaEvent(byName = true)
    sealed interface Charge {
        record Made(String id) implements Charge {}
    }

    @KafkaEvent(byName = true)
    sealed interface Refund {
        record Made(Long id) implements Refund {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Refund {}
    }

    /** Reads what several events have in common. It is also what a program without the id does with its values. */
    @KafkaEvent(byName = true, typeId = false)
    record Common(String id, TaggedFields unknown) {}

    @KafkaEvent(byName = true, name = "Booking")
    record Namesake(String id) {}

    @KafkaEvent(byName = false)
    record Total(long cents) {}

    private static final Booking BOOKING = new Booking("7", 1999L, TaggedFields.EMPTY);
    private static final Reversal REVERSAL = new Reversal("7", 19.99, TaggedFields.EMPTY);
    private static final Map<Class<?>, Object> EVENTS = Map.of(
            Booking.class,
            BOOKING,
            Reversal.class,
            REVERSAL,
            Charge.class,
            new Charge.Made("7"),
            Refund.class,
            new Refund.Made(7L));

    private static <T> byte[] bytes(Class<T> type, Object value) {
        return WirecordSerializer.of(type).serialize("t", type.cast(value));
    }

    private static <T> T read(Class<T> type, byte[] bytes) {
        return WirecordDeserializer.of(type).deserialize("t", bytes);
    }

    private static Map<String, Object> configs(Class<?> unlisted, Class<?>... listed) {
        List<String> topics = List.of(listed).stream()
                .map(type -> type.getSimpleName() + ":" + type.getName())
                .toList();
        return Map.of("wirecord.value.class", unlisted, "wirecord.value.topics", String.join(",", topics));
    }

    private static WirecordDeserializer<Object> deserializer(Class<?> unlisted, Class<?>... listed) {
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs(unlisted, listed), false);
        return deserializer;
    }

    private static Object readWithHeader(String topic, String header, byte[] bytes) {
        Map<String, Object> configs = new HashMap<>(configs(Total.class, Booking.class, Reversal.class));
        configs.put("wirecord.value.type.header", "true");
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();
        deserializer.configure(configs, false);
        return deserializer.deserialize(
                topic, new RecordHeaders().add("wirecord.value.type", header.getBytes(UTF_8)), bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Booking", "Total", "Unknown"})
    void theIdOutranksACopiedHeader(String header) {
        byte[] reversal = bytes(Reversal.class, REVERSAL);
        byte[] charge = bytes(Charge.class, EVENTS.get(Charge.class));

        assertEquals(REVERSAL, readWithHeader("Reversal", header, reversal));
        assertEquals(REVERSAL, readWithHeader("shared-dlt", header, reversal));
        String wrongTopic = assertThrows(
                        SerializationException.class, () -> readWithHeader("Booking", header, reversal))
                .getMessage();
        assertTrue(wrongTopic.contains("the type id names Reversal, but must name Booking"), wrongTopic);
        String unknown = assertThrows(SerializationException.class, () -> readWithHeader("shared-dlt", header, charge))
                .getMessage();
        assertTrue(unknown.contains("the type id names another event"), unknown);
    }

    /** Kafka decodes the key of a header when it is first read, which can take longer than decoding the value. */
    @ParameterizedTest
    @ValueSource(strings = {"Booking", "unlisted"})
    void theHeadersAreNotReadIfAnEntryOrTheIdDecides(String topic) {
        RecordHeaders unread = new RecordHeaders() {
            @Override
            public Iterator<Header> iterator() {
                throw new AssertionError("the headers were read");
            }
        };

        assertEquals(
                BOOKING,
                deserializer(Booking.class, Booking.class, Reversal.class)
                        .deserialize(topic, unread, bytes(Booking.class, BOOKING)));
    }

    @Test
    void aTruncatedValueIsNeverReadAsTheClassOfUnlistedTopics() {
        WirecordDeserializer<Object> deserializer = deserializer(Booking.class, Reversal.class);
        byte[] reversal = bytes(Reversal.class, REVERSAL);

        for (int length = 0; length < reversal.length; length++) {
            byte[] truncated = Arrays.copyOf(reversal, length);
            assertThrows(SerializationException.class, () -> deserializer.deserialize("unlisted", truncated));
        }
    }

    @Test
    void theClassOfUnlistedTopicsMayNotShareItsId() {
        String error = assertThrows(ConfigException.class, () -> deserializer(Booking.class, Namesake.class))
                .getMessage();

        assertTrue(error.matches("The type id cannot show .*Booking.*Namesake.*remove wirecord.value.class"), error);
    }

    @Test
    void everyOtherEventIsRejectedForItsId() {
        EVENTS.forEach((writer, value) -> EVENTS.keySet().forEach(reader -> {
            byte[] bytes = bytes(writer, value);
            if (reader == writer) {
                assertEquals(value, read(reader, bytes));
            } else {
                String error = assertThrows(SerializationException.class, () -> read(reader, bytes))
                        .getMessage();
                assertTrue(error.matches(".*another event.*right topic.*`name`.*`copyOf`.*`typeId = false`.*"), error);
            }
        }));
    }

    @Test
    void aReaderWithoutAnIdReadsSeveralEventsAndPassesTheirIdsOn() {
        for (Object event : List.of(BOOKING, REVERSAL)) {
            byte[] bytes = bytes(event.getClass(), event);
            Common common = read(Common.class, bytes);

            assertEquals("7", common.id());
            assertArrayEquals(bytes, bytes(Common.class, common));
        }
    }

    @Test
    void aWriterReplacesAnIdInItsUnknownFields() {
        Booking empty = new Booking("7", null, TaggedFields.EMPTY);
        TaggedFields foreign = read(Common.class, bytes(Reversal.class, new Reversal("7", null, TaggedFields.EMPTY)))
                .unknown();

        assertEquals(1, foreign.size());
        assertArrayEquals(bytes(Booking.class, empty), bytes(Booking.class, new Booking("7", null, foreign)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"errors", "Reversal-dlt", "dlq.billing", "primary.Reversal", "app-store-changelog"})
    void theIdSelectsTheClassInATopicWithoutAnEntry(String topic) {
        WirecordDeserializer<Object> deserializer =
                deserializer(Total.class, Booking.class, Reversal.class, Charge.class, Refund.class);
        Headers headers = new RecordHeaders().add("__dlq.errors.topic", "Booking".getBytes(UTF_8));

        EVENTS.forEach((type, value) -> {
            byte[] bytes = bytes(type, value);
            ByteBuffer slice =
                    ByteBuffer.allocate(bytes.length + 6).put(3, bytes).slice(3, bytes.length);
            assertEquals(value, deserializer.deserialize(topic, headers, slice));
        });
    }

    @Test
    void aValueWithoutAnIdHasTheClassOfItsTopic() {
        Total total = new Total(1999);

        assertEquals(total, deserializer(Total.class, Booking.class).deserialize("sums", bytes(Total.class, total)));
    }

    @Test
    void aListedTopicHasOnlyItsOwnClass() {
        assertThrows(
                SerializationException.class,
                () -> deserializer(Booking.class, Reversal.class)
                        .deserialize("Reversal", bytes(Booking.class, BOOKING)));
    }

    @Test
    void anIdOfTwoClassesSelectsNeither() {
        WirecordDeserializer<Object> deserializer = deserializer(Reversal.class, Booking.class, Namesake.class);
        byte[] bytes = bytes(Booking.class, BOOKING);

        assertEquals(new Namesake("7"), deserializer.deserialize("Namesake-dlt", bytes));
        assertThrows(SerializationException.class, () -> deserializer.deserialize("errors", bytes));
    }

    @ParameterizedTest
    @ValueSource(strings = {"errors", "Charge-dlt"})
    void aSharedDeadLetterTopicTakesEveryClassThatHasAnId(String topic) {
        WirecordSerializer<Object> serializer = new WirecordSerializer<>();
        serializer.configure(configs(Booking.class, Reversal.class, Charge.class, Total.class), false);
        Headers failed = new RecordHeaders().add("kafka_dlt-original-topic", "Reversal".getBytes(UTF_8));

        assertArrayEquals(bytes(Reversal.class, REVERSAL), serializer.serialize(topic, failed, REVERSAL));
        assertThrows(RuntimeException.class, () -> serializer.serialize(topic, failed, new Total(1)));
        assertThrows(ClassCastException.class, () -> serializer.serialize("bookings", new RecordHeaders(), REVERSAL));
    }
}
