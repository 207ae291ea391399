package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.error.UnsupportedVersionException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Test;

/** An event needs no version. */
class EventSerdeTest {

    @KafkaEvent(byName = false, versions = "1-3", latestVersionUnstable = true)
    record Paid(
            Long id,
            String source,
            int count,
            Instant at,
            @KafkaField(versions = "2+") String note,
            @KafkaField(versions = "3+") String draft) {}

    @KafkaEvent(byName = false, versions = "2")
    record Moved(int id) {}

    private static final Instant AT = Instant.ofEpochSecond(1, 5);
    private static final String BODY = "01000000000000000700" + "00" + "00000002" + "0100000000000000010000000500";

    private static String hex(Serializer<Paid> serializer, String note, String draft) {
        return HexFormat.of().formatHex(serializer.serialize("t", new Paid(7L, null, 2, AT, note, draft)));
    }

    private static <T> Serde<T> configured(Class<T> type) {
        Serde<T> serde = new WirecordSerde<>();
        serde.configure(Map.of("wirecord.value.class", type.getName()), false);
        return serde;
    }

    @Test
    void everySerializerWritesTheLowestStableVersionFromOne() {
        for (Serializer<Paid> serializer : List.of(
                WirecordSerde.of(Paid.class).serializer(),
                WirecordSerde.of(EventSerdeTest_PaidCodec.INSTANCE).serializer(),
                WirecordSerializer.of(Paid.class),
                configured(Paid.class).serializer())) {
            assertEquals("0001" + BODY + "00", hex(serializer, null, null));
            assertEquals("0002" + BODY + "01" + "00", hex(serializer, "", null));
            assertThrows(SerializationException.class, () -> hex(serializer, null, ""));
        }
    }

    @Test
    void theStartOfTheRangeDoesNotFollowADroppedVersion() {
        String message = assertThrows(UnsupportedVersionException.class, () -> WirecordSerde.of(Moved.class))
                .getMessage();
        assertTrue(message.contains("Specify a range such as 2+"), message);
        message = assertThrows(ConfigException.class, () -> configured(Moved.class))
                .getMessage();
        assertTrue(message.contains("wirecord.value.version"), message);
    }

    @Test
    void aMessageStillNeedsARange() {
        String message = assertThrows(IllegalArgumentException.class, () -> WirecordSerde.of(Order.class))
                .getMessage();
        assertTrue(message.startsWith("Order is not a @KafkaEvent"), message);
    }
}
