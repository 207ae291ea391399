package dev.wirecord.serde;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Test;

/** Configures one instance twice, as two client factories do that share it. */
class SharedInstanceTest {

    @KafkaEvent(byName = false, versions = "1-2")
    record Deposit(long cents) {}

    @KafkaEvent(byName = false)
    record Withdrawal(long cents) {}

    private static final Map<String, Object> DEPOSITS = Map.of("wirecord.value.class", Deposit.class);
    private static final Map<String, Object> HEADER = Map.of("wirecord.value.type.header", true);

    @Test
    void anotherClassTopicOrHeaderIsRejected() {
        for (Map<String, Object> other : List.of(
                with("wirecord.value.class", Withdrawal.class),
                with("wirecord.value.topics", "out:" + Withdrawal.class.getName()),
                with("wirecord.value.type.header", true))) {
            WirecordSerializer<Object> serializer = new WirecordSerializer<>();
            WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();

            assertRejectsOnlyAChange(configs -> serializer.configure(configs, false), other);
            assertRejectsOnlyAChange(configs -> deserializer.configure(configs, false), other);

            assertEquals(new Deposit(5), deserializer.deserialize("out", serializer.serialize("out", new Deposit(5))));
        }
    }

    @Test
    void otherVersionsAreRejectedOnlyByASerializer() {
        Map<String, Object> other = with("wirecord.value.version", "2+");
        WirecordSerializer<Object> serializer = new WirecordSerializer<>();
        WirecordDeserializer<Object> deserializer = new WirecordDeserializer<>();

        assertRejectsOnlyAChange(configs -> serializer.configure(configs, false), other);
        deserializer.configure(DEPOSITS, false);
        deserializer.configure(other, false);

        assertEquals(1, serializer.serialize("in", new Deposit(5))[1]);
    }

    @Test
    void theFirstClientKeepsItsTypeHeader() {
        Serializer<Deposit> shared = WirecordSerde.of(Deposit.class).serializer();
        shared.configure(HEADER, false);

        String message = assertThrows(ConfigException.class, () -> shared.configure(Map.of(), false))
                .getMessage();
        assertThrows(ConfigException.class, () -> shared.configure(HEADER, /* isKey= */ true));

        String deposit = Deposit.class.getName() + ":1+";
        assertEquals(
                "This instance is already configured for " + deposit + " with the type header, and cannot be configured"
                        + " again for " + deposit
                        + " without the type header, because that would also change it for its"
                        + " first client. Create an instance for each client, and separate ones for keys and values",
                message);
        Headers headers = new RecordHeaders();
        shared.serialize("in", headers, new Deposit(5));
        assertNotNull(headers.lastHeader("wirecord.value.type"));
    }

    private static Map<String, Object> with(String name, Object value) {
        Map<String, Object> configs = new HashMap<>(DEPOSITS);
        configs.put(name, value);
        return configs;
    }

    private static void assertRejectsOnlyAChange(Consumer<Map<String, Object>> configure, Map<String, Object> other) {
        configure.accept(DEPOSITS);
        configure.accept(with("client.id", "second"));

        String message = assertThrows(ConfigException.class, () -> configure.accept(other))
                .getMessage();
        assertTrue(String.valueOf(message).startsWith("This instance is already configured for "), message);
    }
}
