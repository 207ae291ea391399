package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ManualTest {

    @Test
    void encodesWithoutAClient() {
        // tag::manual[]
        byte[] bytes = OrderCodec.INSTANCE.encodeWithVersion(new Order("tea", 3, Optional.empty()), 1);
        Order order = OrderCodec.INSTANCE.decodeWithVersion(bytes);
        // end::manual[]

        assertEquals("000104746561000000030000", HexFormat.of().formatHex(bytes));
        assertEquals("tea", order.item());
    }

    @Test
    void everyJavaExampleIsFromATest() throws IOException {
        List<String> tested = new ArrayList<>();
        for (String name : List.of("Order", "ClientPrograms", "ManualTest")) {
            tested.addAll(Manual.find(
                    Path.of("src/test/java/dev/wirecord/serde", name + ".java"),
                    "// tag::manual\\[]\n(.*?)\\s*// end::manual"));
        }

        assertEquals(tested, Manual.blocks("java"));
    }
}
