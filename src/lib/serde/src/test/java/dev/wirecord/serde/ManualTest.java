package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {

    @Test
    void encodesWithoutAClient() {
        Order order = new Order("tea", 3, Optional.empty());
        // tag::manual[]
        ToIntFunction<Order> version = OrderCodec.INSTANCE.lowestVersionIn(Versions.parse("0+"));

        byte[] bytes = OrderCodec.INSTANCE.encodeWithVersion(order, version.applyAsInt(order));
        Order decoded = OrderCodec.INSTANCE.decodeWithVersion(bytes);
        // end::manual[]

        assertEquals("0000047465610000000300", HexFormat.of().formatHex(bytes));
        assertEquals(order, decoded);
    }

    @Test
    void theStoredFormatShowsTheBytesOfTheFirstRecord(@TempDir Path directory) throws Exception {
        Class<?> type = Generation.compile(
                directory.resolve("first"), "Order", Manual.records().get(0));
        String shown = String.join(
                "",
                Manual.find(
                        Path.of(System.getProperty("wirecord.root"), "src/site/serde.md"), "\\| `([0-9a-f ]+)` \\|\n"));

        Object order = WirecordDeserializer.of(type)
                .deserialize("orders", HexFormat.of().parseHex(shown.replace(" ", "")));

        assertEquals("ann", Generation.get(order, "customer"));
        assertEquals(3, Generation.get(order, "quantity"));
        assertEquals("PAID", Generation.get(order, "status").toString());
    }

    @Test
    void everyJavaExampleIsFromATest() throws IOException {
        List<String> tested = new ArrayList<>();
        for (String name : List.of("ClientPrograms", "ShopListener", "ManualTest")) {
            tested.addAll(Manual.find(
                    Path.of("src/test/java/dev/wirecord/serde", name + ".java"),
                    "// tag::manual\\[]\n(.*?)\\s*// end::manual"));
        }

        // UpgradeTest compiles the records from the page.
        List<String> shown = new ArrayList<>(Manual.blocks("java"));
        shown.removeAll(Manual.records());
        assertEquals(tested, shown);
    }
}
