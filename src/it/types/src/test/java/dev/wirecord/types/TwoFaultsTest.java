package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.InvalidValueException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The error for a value with two faults is the error for one of them, and never blames a valid field. */
class TwoFaultsTest {

    record Item(int id, BigDecimal price, String name, Sku sku) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Bill(
            int id,
            BigDecimal total,
            List<Item> items,
            Instant due,
            List<BigDecimal> fees,
            String note,
            @KafkaField(tag = 0) String memo) {}

    private static final BigDecimal HUGE = new BigDecimal("1e10001");

    private static final List<String> PATHS = List.of(
            "total",
            "items[0].price",
            "items[0].name",
            "items[0].sku",
            "items[1].price",
            "items[1].name",
            "items[1].sku",
            "due",
            "fees[0]",
            "fees[1]",
            "note",
            "memo");

    private static Bill bill(Set<String> faults) {
        return new Bill(
                1,
                faults.contains("total") ? HUGE : BigDecimal.ONE,
                List.of(item("items[0]", faults), item("items[1]", faults)),
                faults.contains("due") ? Instant.MAX : Instant.EPOCH,
                Arrays.asList(
                        faults.contains("fees[0]") ? HUGE : BigDecimal.ONE,
                        faults.contains("fees[1]") ? null : BigDecimal.ONE),
                faults.contains("note") ? null : "note",
                faults.contains("memo") ? "x".repeat(40_000) : "memo");
    }

    private static Item item(String path, Set<String> faults) {
        return new Item(
                1,
                faults.contains(path + ".price") ? HUGE : BigDecimal.ONE,
                faults.contains(path + ".name") ? null : "name",
                faults.contains(path + ".sku") ? null : new Sku("a"));
    }

    private static InvalidValueException error(String... faults) {
        Bill bill = bill(Set.of(faults));
        return assertThrows(
                InvalidValueException.class,
                () -> TwoFaultsTest_BillCodec.INSTANCE.at(0).encode(bill));
    }

    @Test
    void everyPairOfFaultsGetsTheErrorOfOne() {
        for (String first : PATHS) {
            assertEquals(first, error(first).fieldPath().orElseThrow());
            for (String second : PATHS.subList(0, PATHS.indexOf(first))) {
                List<String> expected =
                        Arrays.asList(error(first).getMessage(), error(second).getMessage());
                String actual = error(first, second).getMessage();

                assertTrue(expected.contains(actual), () -> actual + " is not one of " + expected);
            }
        }
    }
}
