package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigsTest {

    private static final Order ORDER = new Order("", 3, Optional.empty());

    @Test
    void acceptsTextAndObjects() {
        for (Object type : List.of(Order.class, " dev.wirecord.serde.Order ")) {
            for (Object version : List.of(1, (short) 1, 1L, "1 ", " 1 ", "+1", "01", "1+", " 1-1 ")) {
                Serde<Order> serde = new WirecordSerde<>();
                serde.configure(Map.of("wirecord.value.class", type, "wirecord.value.version", version), false);

                assertUsesVersion1(serde);
            }
        }
    }

    @Test
    void anInstanceCreatedInCodeIgnoresConfigs() {
        Serde<Order> serde = WirecordSerde.of(Order.class, 1);

        serde.configure(Map.of(), true);
        serde.configure(Map.of("wirecord.value.class", CustomerKey.class, "wirecord.value.version", 0), false);

        assertUsesVersion1(serde);
    }

    @ParameterizedTest
    @CsvSource({
        ", 0, wirecord.key.class, @KafkaMessage",
        "shop.Missing, 0, wirecord.key.class, shop.Missing",
        "java.lang.String, 0, wirecord.key.class, no codec for java.lang.String",
        "dev.wirecord.serde.Order, , wirecord.key.version, Order has versions 0-1",
        "dev.wirecord.serde.Order, 2, wirecord.key.version, Order has versions 0-1",
        "dev.wirecord.serde.Order, 65536, wirecord.key.version, Order has versions 0-1",
        "dev.wirecord.serde.Order, -1, wirecord.key.version, Order has versions 0-1",
        "dev.wirecord.serde.Order, 2+, wirecord.key.version, it has versions 0-1",
        "dev.wirecord.serde.Order, 0-2, wirecord.key.version, it has versions 0-1",
        "dev.wirecord.serde.Order, 1-0, wirecord.key.version, must be a range",
        "dev.wirecord.serde.Order, latest, wirecord.key.version, must be a range"
    })
    void namesTheInvalidConfig(String type, String version, String config, String reason) {
        Map<String, String> configs = new HashMap<>();
        configs.put("wirecord.key.class", type);
        configs.put("wirecord.key.version", version);

        String message = assertThrows(ConfigException.class, () -> new WirecordSerde<>().configure(configs, true))
                .getMessage();

        assertTrue(message.contains(config) && message.contains(reason), message);
    }

    @Test
    void invalidArgumentsFailAtCreation() {
        assertThrows(UnsupportedVersionException.class, () -> WirecordSerde.of(Order.class, 2));
        assertThrows(UnknownApiException.class, () -> WirecordSerde.of(String.class, 0));
    }

    private static void assertUsesVersion1(Serde<Order> serde) {
        byte[] expected = {0, 1, 1, 0, 0, 0, 3, 0, 0};
        assertArrayEquals(expected, serde.serializer().serialize("orders", ORDER));
        assertEquals(ORDER, serde.deserializer().deserialize("orders", expected));
    }
}
