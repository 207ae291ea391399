package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.codec.CodecRegistry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A source whose columns are spelled differently from the fields of an event by name. */
class ColumnNamesTest {

    @KafkaEvent(byName = true)
    record Sale(
            @Nullable String orderId,
            @Nullable Instant paidAt,
            @Nullable Boolean isGift,
            @Nullable Integer version,
            @Nullable List<Line> lines) {
        record Line(String unitPrice) {}
    }

    @KafkaEvent(byName = true)
    sealed interface Transfer {
        record Sent(String orderId, @Nullable String lastState) implements Transfer {}

        record Returned(String orderId, String returnReason) implements Transfer {}
    }

    @KafkaEvent(byName = true)
    record Renamed(@KafkaField(name = "Reference") @Nullable String orderId) {}

    @KafkaEvent(byName = false)
    record ByPosition(String orderId) {}

    private static Map<String, @Nullable Object> row(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            row.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return row;
    }

    private static <T> T write(Class<T> type, Object row) {
        return CodecRegistry.load()
                .codec(type)
                .decodeWithVersion(converter(type).fromConnectData("t", null, row));
    }

    private static void assertRejected(Class<?> type, Object row, String expected) {
        String message = String.valueOf(
                assertThrows(DataException.class, () -> write(type, row)).getMessage());
        assertTrue(message.contains(expected), message);
    }

    @Test
    void snakeCaseColumnsGetTheConversionsOfTheirFields() {
        Schema table = SchemaBuilder.struct()
                .field("ORDER_ID", Schema.STRING_SCHEMA)
                .field("paid_at", SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp"))
                .field("is_gift", Schema.BOOLEAN_SCHEMA)
                .build();
        Struct row = new Struct(table).put("ORDER_ID", "17").put("paid_at", 5L).put("is_gift", true);

        assertEquals(new Sale("17", Instant.ofEpochSecond(0, 5000), true, null, null), write(Sale.class, row));
    }

    @Test
    void nestedAndNullColumnsMatchToo() {
        assertEquals(
                new Sale(null, null, null, null, List.of(new Sale.Line("5"))),
                write(Sale.class, row("order_id", null, "lines", List.of(row("unit-price", "5")))));
    }

    @Test
    void twoColumnsForOneFieldAreRejected() {
        assertRejected(Sale.class, row("order_id", "1", "orderId", "2"), "also has this field as order_id");
        assertRejected(Sale.class, row("orderId", null, "order_id", "2"), "also has this field as orderId");
        assertRejected(Sale.class, row("ORDER_ID", "1", "order_id", "2"), "also has this field as ORDER_ID");
        assertRejected(Renamed.class, row("reference", null, "orderId", "2"), "also has this field");
        assertRejected(
                Transfer.class,
                row("type", "Sent", "order_id", "1", "orderId", "2"),
                "also has this field as order_id");
    }

    @Test
    void anyOtherMeaningOfAColumnComesFirst() {
        assertEquals(
                new Sale("17", null, null, null, null),
                write(Sale.class, row("order_id", "17", "_version", 1, "Lines", row("empty", true))));
    }

    @Test
    void anUnknownColumnAndAnEventByPositionAreStillRejected() {
        assertRejected(Sale.class, row("order_no", "17"), "no such member");
        assertRejected(Sale.class, row("order_no", null), "no such member");
        assertRejected(ByPosition.class, row("order_id", "17"), "no such member");
    }

    @Test
    void aSealedCaseIsFoundByItsTypeIdItsWrapperOrItsColumns() {
        Transfer returned = new Transfer.Returned("17", "size");
        Map<String, @Nullable Object> columns = row("order_id", "17", "return_reason", "size");

        assertEquals(returned, write(Transfer.class, columns));
        assertEquals(returned, write(Transfer.class, row("Returned", columns)));
        assertEquals(returned, write(Transfer.class, row("value", row("returned", columns))));
        assertEquals(
                returned,
                write(
                        Transfer.class,
                        row("kind", "RETURNED", "order_id", "17", "last_state", null, "return_reason", "size")));
    }

    @Test
    void aColumnWhoseTextIsTheNameOfACaseIsNotLost() {
        assertEquals(
                new Transfer.Sent("17", "Sent"), write(Transfer.class, row("order_id", "17", "last_state", "Sent")));
    }
}
