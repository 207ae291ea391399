package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.connect.Messages.Containers;
import dev.wirecord.connect.Messages.Order;
import dev.wirecord.connect.Messages.OrderKey;
import dev.wirecord.connect.Messages.Status;
import dev.wirecord.connect.Messages.Times;
import dev.wirecord.json.AsJson;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SourceTest {

    private static final Instant PLACED = Instant.parse("2026-01-31T09:30:00.123Z");
    private static final Order ORDER = new Order("ann", new BigDecimal("19.99"), PLACED, Status.PAID, 3, "");

    private final WirecordConverter orders = converter(Order.class);

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Labeled(@KafkaField(adapter = AsJson.class) Map<String, Object> labels) {}

    @Test
    void jsonValuesAreValidatedStrings() {
        WirecordConverter converter = converter(Labeled.class);
        byte[] stored = bytes(new Labeled(Map.of("a", 1)));

        assertEquals("{\"a\":1}", ((Struct) converter.toConnectData("t", stored).value()).get("labels"));
        assertArrayEquals(stored, converter.fromConnectData("t", null, Map.of("labels", "{ \"a\": 1 }")));
        assertTrue(failure(converter, Map.of("labels", "[]")).contains("must be an object"));
    }

    @Test
    void writesAStructWithTheSourcesOwnSchema() {
        Schema schema = SchemaBuilder.struct()
                .field("status", Schema.INT32_SCHEMA)
                .field("placed", org.apache.kafka.connect.data.Timestamp.SCHEMA)
                .field("total", Decimal.schema(2))
                .field("priority", Schema.OPTIONAL_INT64_SCHEMA)
                .field("customer", SchemaBuilder.string().defaultValue("ann").build())
                .build();
        Struct struct = new Struct(schema)
                .put("status", 1)
                .put("placed", Timestamp.from(PLACED))
                .put("total", ORDER.total());

        assertArrayEquals(bytes(ORDER), orders.fromConnectData("t", schema, struct));
    }

    @Test
    void writesSchemalessMapsAndConvertsNumbersExactly() {
        assertArrayEquals(bytes(ORDER), orders.fromConnectData("t", null, order("total", 19.99)));
        assertArrayEquals(bytes(ORDER), orders.fromConnectData("t", null, order("total", 19.99f)));
        assertArrayEquals(bytes(ORDER), orders.fromConnectData("t", null, order("placed", PLACED.toEpochMilli())));
        assertArrayEquals(bytes(ORDER), orders.fromConnectData("t", null, order("priority", new BigDecimal("3.0"))));
    }

    @Test
    void writesTheLowestVersionOfTheRangeThatLosesNothing() {
        Order urgent = new Order("ann", ORDER.total(), PLACED, Status.PAID, 9, "");

        assertArrayEquals(bytes(urgent), orders.fromConnectData("t", null, order("priority", 9)));
        assertArrayEquals(
                CodecRegistry.load().codec(Order.class).encodeWithVersion(ORDER, 1),
                converter(Order.class, "version", "1+").fromConnectData("t", null, order("priority", 3)));
        assertTrue(failure(converter(Order.class, "version", "0-0"), order("priority", 9))
                .contains("must not be dropped"));
    }

    @Test
    void keepsANullThatBothSidesCanHold() {
        Schema schema = SchemaBuilder.struct()
                .field("sku", Schema.STRING_SCHEMA)
                .field(
                        "price",
                        SchemaBuilder.string().optional().defaultValue("1").build());
        Map<String, Object> value =
                new HashMap<>(Map.of("lines", List.of(new Struct(schema).put("sku", "a")), "note", ""));
        value.putAll(Map.of("history", List.of(), "counts", Map.of(), "calendar", Map.of(), "payments", Map.of()));
        WirecordConverter converter = converter(Containers.class);

        Struct read = (Struct) converter
                .toConnectData("t", converter.fromConnectData("t", null, value))
                .value();

        assertNull(read.<Struct>getArray("lines").get(0).get("price"));
    }

    @Test
    void writesConnectsTimeTypesToEveryKindOfTime() {
        Instant exact = PLACED.plusNanos(456);
        Map<String, Object> value = new HashMap<>(Map.of(
                "millis", Date.from(PLACED),
                "day", new java.sql.Date(86_400_000),
                "term", 1000,
                "exact", Timestamp.from(exact),
                "local", Date.from(PLACED),
                "time", new java.sql.Time(1002),
                "offset", Date.from(PLACED),
                "zoned", Date.from(PLACED)));
        Times expected = new Times(
                PLACED,
                LocalDate.parse("1970-01-02"),
                Duration.ofSeconds(1),
                exact,
                LocalDateTime.parse("2026-01-31T09:30:00.123"),
                LocalTime.parse("00:00:01.002"),
                PLACED.atOffset(ZoneOffset.UTC),
                PLACED.atZone(ZoneOffset.UTC));
        WirecordConverter converter = converter(Times.class);

        assertArrayEquals(bytes(expected), converter.fromConnectData("t", null, value));
        value.put("day", Date.from(PLACED));
        assertEquals("Times.day: a date must be at midnight UTC, but was " + PLACED, failure(converter, value));
    }

    @Test
    void rejectsATimeTypeOfUnknownUnit() {
        Schema schema =
                SchemaBuilder.struct().field("placed", SchemaBuilder.int64().name("com.example.Ticks"));

        assertTrue(failure(orders, new Struct(schema).put("placed", 1L))
                .startsWith("Order.placed: the unit of com.example.Ticks is unknown"));
    }

    static Stream<Arguments> invalidFields() {
        return Stream.of(
                arguments("customer", null, "customer"),
                arguments("customer", new byte[] {1}, "Order.customer: expected string, but was byte[]"),
                arguments("customer", Date.from(PLACED), "Order.customer: expected string, but was java.util.Date"),
                arguments(
                        "customer",
                        List.of(new Object()),
                        "Order.customer[0]: expected string, but was java.lang.Object"),
                arguments("custmer", "ann", "custmer"),
                arguments("status", "LOST\n", "\"LOST\\n\""),
                arguments("status", 9, "unknown code 9"),
                arguments("total", Double.NaN, "total"),
                arguments("priority", 1L << 40, "priority"),
                arguments("priority", new BigDecimal("1.5"), "priority"));
    }

    @ParameterizedTest
    @MethodSource("invalidFields")
    void anInvalidFieldIsADataException(String name, @Nullable Object value, String expected) {
        String message = failure(orders, order(name, value));

        assertTrue(message.contains(expected), message);
    }

    @Test
    void rejectsAValueThatIsNoStruct() {
        assertEquals(
                "OrderKey: expected a Struct or a Map, but was java.lang.Long", failure(converter(OrderKey.class), 7L));
    }

    private static Map<String, Object> order(String name, @Nullable Object value) {
        Map<String, Object> order = new HashMap<>(
                Map.of("customer", "ann", "total", "19.99", "placed", PLACED.toString(), "status", "PAID"));
        order.put(name, value);
        return order;
    }

    private static String failure(WirecordConverter converter, Object value) {
        DataException error = assertThrows(DataException.class, () -> converter.fromConnectData("t", null, value));
        return String.valueOf(error.getMessage()).replace("Failed to serialize the value for topic t: ", "");
    }
}
