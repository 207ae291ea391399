package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.schema.FieldSchema;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Java names that are not valid or not unique in a schema. */
@SuppressWarnings({"UnicodeInCode", "SameNameButDifferent"}) // the subject of this test
class DerivedNamesTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Letters(String beløp, byte größe, byte år_før, byte sumÆrlig, byte 名前, byte й2) {}

    interface Cart {
        record Item(byte sku) {}
    }

    interface Bill {
        record Item(short cents) {}

        record Order(byte id) {}
    }

    interface Stock {
        record Item(int count) {}
    }

    record StockItem(byte id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(Cart.Item ordered, List<Bill.Item> billed, Stock.Item left, StockItem other, Bill.Order order) {}

    @KafkaStruct(name = "Item")
    record Named(byte id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Explicit(Cart.Item first, Named second) {}

    private static List<String> structNames(Class<?> type) {
        return codec(type).schema().fields().stream()
                .map(field -> field.struct().name())
                .toList();
    }

    @Test
    void fieldNamesAreSpelledInAscii() {
        assertEquals(
                List.of("Belop", "Grosse", "ArFor", "SumAerlig", "U540DU524D", "U04392"),
                codec(Letters.class).schema().fields().stream()
                        .map(FieldSchema::name)
                        .toList());
        byte one = 1;
        assertBytes("0001 61 01 01 01 01 01", new Letters("a", one, one, one, one, one), 0);
        assertEquals(
                "belop",
                invalid(new Letters(null, one, one, one, one, one), 0)
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void theFirstRecordKeepsASharedName() {
        assertEquals(List.of("Item", "BillItem", "StockItem2", "StockItem", "BillOrder"), structNames(Order.class));
        assertBytes(
                "01 00000001 0002 00000003 04 05",
                new Order(
                        new Cart.Item((byte) 1),
                        List.of(new Bill.Item((short) 2)),
                        new Stock.Item(3),
                        new StockItem((byte) 4),
                        new Bill.Order((byte) 5)),
                0);
    }

    @Test
    void aWrittenNameIsKept() {
        assertEquals(List.of("CartItem", "Item"), structNames(Explicit.class));
    }
}
