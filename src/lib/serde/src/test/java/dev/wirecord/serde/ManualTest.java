package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.schema.Versions;
import dev.wirecord.support.JavaSource;
import dev.wirecord.support.Page;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {

    @Test
    void encodesWithoutAClient() {
        Order order = new Order("tea", 3, Optional.empty());
        ToIntFunction<Order> version = OrderCodec.INSTANCE.lowestVersionIn(Versions.parse("1+"));

        byte[] bytes = OrderCodec.INSTANCE.encodeWithVersion(order, version.applyAsInt(order));
        Order decoded = OrderCodec.INSTANCE.decodeWithVersion(bytes);

        assertEquals("000104746561000000030000", HexFormat.of().formatHex(bytes));
        assertEquals(order, decoded);
    }

    @Test
    void theStoredFormatShowsTheBytesOfTheFirstRecord(@TempDir Path directory) throws Exception {
        Class<?> type = Generation.compile(directory.resolve("first"), "Order", UpgradeTest.FIRST_ORDER);
        String table = Page.read("reference/format.md").section("A value").text();
        String shown = String.join("", Page.matches("\\| `([0-9a-f ]+)` \\|\n", table));

        Object order = WirecordDeserializer.of(type)
                .deserialize("orders", HexFormat.of().parseHex(shown.replace(" ", "")));

        assertEquals("ann", Generation.get(order, "customer"));
        assertEquals(3, Generation.get(order, "quantity"));
        assertEquals("PAID", Generation.get(order, "status").toString());
    }

    @Test
    void theTableListsEveryConfig() throws IllegalAccessException {
        Set<Object> constants = new HashSet<>();
        for (Class<?> type : List.of(WirecordSerde.class, DryRunSerializer.class)) {
            for (Field field : type.getFields()) {
                constants.add(field.get(null));
            }
        }

        assertEquals(
                constants,
                Manual.PAGE.section("Configs").rows().stream()
                        .filter(row -> row.size() == 3)
                        .flatMap(row -> Page.code(row.get(0)).stream())
                        .collect(Collectors.toSet()));
    }

    @Test
    void everyJavaExampleIsFromATest() {
        assertEquals(List.of(), Manual.PAGE.blocks("java"));
        assertEquals(JavaSource.ofTest(ShopListener.class).examples(), Manual.SPRING.blocks("java"));
    }
}
