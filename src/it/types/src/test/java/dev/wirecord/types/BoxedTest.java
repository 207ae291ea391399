package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.UnsupportedVersionException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Boxed numbers, null for fixed-size types, and names in snake case. */
class BoxedTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Boxes(Long a, Integer b, Short c, Byte d, Double e, Float f, Boolean g) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Nullable(@KafkaField(nullable = "0+") Integer count) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Reserved(
            @KafkaField(versions = "1+", nullable = "1+", absent = "-1")
            Integer epoch) {}

    record Item(Long unit_price) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Snake(
            List<Item> line_items,

            @KafkaField(defaultValue = "00000000-0000-0001-0000-00000000000A")
            UUID order_id) {}

    @Test
    void aBoxHasTheBytesOfItsPrimitive() {
        assertBytes(
                "0000000000000001 00000002 0003 04 4014000000000000 4018000000000000 01",
                new Boxes(1L, 2, (short) 3, (byte) 4, 5.0, 6f, true),
                0);
        assertEquals(new Boxes(0L, 0, (short) 0, (byte) 0, 0.0, 0f, false), new BoxedTest_BoxesBuilder().build());
    }

    @Test
    void nullNamesTheFieldAndTheAttribute() {
        assertEquals(
                "Snake v0: lineItems[1].unitPrice is null; set a value, or declare @KafkaField(nullable = \"0+\"). That changes the wire format,"
                        + " so if the field is released, add a new nullable field instead",
                invalid(new Snake(List.of(new Item(1L), new Item(null)), new UUID(0, 0)), 0)
                        .getMessage());
    }

    @Test
    void aNullableBoxHasTheBytesOfItsOptional() {
        assertBytes("ff 00", new Nullable(null), 0);
        assertBytes("01 00000007 00 00", new Nullable(7), 0);
        assertEquals(new Nullable(null), new BoxedTest_NullableBuilder().build());
    }

    @Test
    void absentReservesAValueForNull() {
        assertBytes("ffffffff 00", new Reserved(null), 1);
        assertBytes("00000007 00", new Reserved(7), 1);
        assertBytes("", new Reserved(null), 0);
        assertEquals("epoch", invalid(new Reserved(-1), 1).fieldPath().orElseThrow());
        String dropped = assertThrows(UnsupportedVersionException.class, () -> encode(new Reserved(0), 0))
                .getMessage();
        assertTrue(dropped.contains("null"), dropped);
    }

    @Test
    void snakeCaseIsExportedInKafkasCase() {
        assertEquals(
                List.of("LineItems", "OrderId"),
                codec(Snake.class).schema().fields().stream()
                        .map(field -> field.name())
                        .toList());
    }

    @Test
    void aUuidDefaultMayHaveDashes() {
        assertEquals(new UUID(1, 10), new BoxedTest_SnakeBuilder().build().order_id());
        assertEquals(
                "AAAAAAAAAAEAAAAAAAAACg",
                codec(Snake.class).schema().fields().get(1).defaultText());
    }
}
