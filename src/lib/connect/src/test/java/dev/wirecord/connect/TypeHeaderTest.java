package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static dev.wirecord.connect.Messages.schemaText;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

class TypeHeaderTest {

    @KafkaEvent(byName = true)
    record Sale(String id) {}

    private static final byte[] SALE = TypeHeaderTest_SaleCodec.INSTANCE.encodeWithVersion(new Sale("17"), 1);
    private static final Map<String, String> ROW = Map.of("id", "17");

    private final WirecordConverter converter = converter(Sale.class, "type.header", "true");

    private static Headers typed(String... names) {
        Headers headers = new RecordHeaders();
        Stream.of(names).forEach(name -> headers.add("wirecord.value.type", name.getBytes(UTF_8)));
        return headers;
    }

    private static Object id(SchemaAndValue data) {
        return ((Struct) data.value()).get("id");
    }

    @Test
    void theTypeIdOutranksACopiedHeader() {
        assertEquals("17", id(converter.toConnectData("t", typed("Sale", "Payment"), SALE)));
        String message = String.valueOf(assertThrows(
                        DataException.class,
                        () -> converter(Total.class, "type.header", "true").toConnectData("t", typed("Total"), SALE))
                .getMessage());

        assertTrue(message.contains("the type id names another event, not Total"), message);
    }

    @KafkaEvent(byName = false)
    record Total(long cents) {}

    @Test
    void aSinkRejectsTheHeaderOfAnotherEvent() {
        byte[] withoutId = {0, 1, 0};
        String message = String.valueOf(assertThrows(
                        DataException.class, () -> converter.toConnectData("t", typed("Sale", "Payment"), withoutId))
                .getMessage());

        assertTrue(message.contains("topic t: the header wirecord.value.type names Payment, not Sale"), message);
    }

    @KafkaEvent(byName = true)
    record Return(String id) {}

    @Test
    void aSinkRejectsTheTypeIdOfAnotherEventWithoutAHeaderOrConfig() {
        String message = String.valueOf(
                assertThrows(DataException.class, () -> converter(Return.class).toConnectData("t", SALE))
                        .getMessage());

        assertTrue(message.contains("the value is another event"), message);
    }

    @Test
    void aSinkAcceptsItsOwnHeaderNoHeaderATombstoneAndAChangelog() {
        assertEquals("17", id(converter.toConnectData("t", typed("Payment", "Sale"), SALE)));
        assertEquals("17", id(converter.toConnectData("t", typed(), SALE)));
        assertEquals("17", id(converter.toConnectData("app-sales-changelog", typed("Payment"), SALE)));
        assertEquals(SchemaAndValue.NULL, converter.toConnectData("t", typed("Payment"), null));
    }

    @Test
    void aSourceReplacesACopiedHeader() {
        Headers headers = typed("Sale", "Payment");

        assertArrayEquals(SALE, converter.fromConnectData("t", headers, null, ROW));
        assertEquals(typed("Sale"), headers);
    }

    @Test
    void aTombstoneAndPlainJsonGetNoHeader() {
        Headers headers = typed();

        assertNull(converter.fromConnectData("t", headers, null, null));
        converter.fromConnectData("__debezium-heartbeat.shop", headers, null, ROW);

        assertEquals(typed(), headers);
    }

    @Test
    void itIsOffByDefaultAndForKeys() {
        WirecordConverter keys = new WirecordConverter();
        keys.configure(Map.of("schema.text", schemaText(Sale.class), "type.header", "true"), /* isKey= */ true);

        for (WirecordConverter each : new WirecordConverter[] {converter(Sale.class), keys}) {
            Headers headers = typed("Payment");
            assertEquals("17", id(each.toConnectData("t", headers, SALE)));
            assertArrayEquals(SALE, each.fromConnectData("t", headers, null, ROW));
            assertEquals(typed("Payment"), headers);
        }
    }
}
