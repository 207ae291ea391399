package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.io.IOException;
import java.util.Arrays;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

/** A coordinator's key starts with its type id in Kafka's topics, but with its version in Flink's state. */
class CoordinatorKeyTest {

    @KafkaMessage(type = MessageType.COORDINATOR_KEY, apiKey = 100, versions = "0")
    record LeaseKey(short lease) {}

    @Test
    void stateKeepsTheVersionPrefix() throws IOException {
        CodecSerializer<LeaseKey> serializer = CodecSerializer.of(LeaseKey.class);
        DataOutputSerializer out = new DataOutputSerializer(16);

        serializer.serialize(new LeaseKey((short) 7), out);

        byte[] state = out.getCopyOfBuffer();
        assertArrayEquals(new byte[] {0, 0, 0, 7}, Arrays.copyOfRange(state, state.length - 4, state.length));
        assertEquals(new LeaseKey((short) 7), serializer.deserialize(new DataInputDeserializer(state)));
    }

    @Test
    void aSinkRejectsTheKey() {
        assertThrows(
                SerializationException.class,
                () -> WirecordSerializationSchema.of(LeaseKey.class, "0").serialize(new LeaseKey((short) 7)));
    }
}
