package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaEvent;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

class ConstructorFailureTest {

    record Line(String sku) {
        Line {
            Objects.requireNonNull(sku);
        }
    }

    @KafkaEvent(byName = false)
    record Basket(List<Line> lines) {}

    @Test
    void theMessageNamesTheRecordAndItsPath() {
        byte[] secondSkuIsNull = HexFormat.of().parseHex("0001" + "03" + "026100" + "0000" + "00");
        WirecordDeserializer<Basket> deserializer = WirecordDeserializer.of(Basket.class);

        SerializationException error =
                assertThrows(SerializationException.class, () -> deserializer.deserialize("baskets", secondSkuIsNull));

        assertEquals(
                "Failed to deserialize data from topic baskets: java.lang.NullPointerException"
                        + " (while decoding Basket v1, record Line at lines[1])",
                error.getMessage());
        assertInstanceOf(NullPointerException.class, error.getCause());
    }
}
