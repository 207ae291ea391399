package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AsJsonSetsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record ValueList(@KafkaField(adapter = AsJson.class) List<Object> values) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record ValueSet(@KafkaField(adapter = AsJson.class) Set<Object> values) {}

    @Test
    void aLeadingStringDoesNotLiftTheLimitOnHashCollisions() {
        List<Object> values = new ArrayList<>(List.of("first"));
        for (int i = 0; i < 257; i++) {
            values.add(List.of(i, -31 * i));
        }
        CodecRegistry registry = CodecRegistry.load();
        byte[] bytes = registry.codec(ValueList.class).encodeWithVersion(new ValueList(values), 0);
        ValueSet set = new ValueSet(new LinkedHashSet<>(values));

        assertEquals(
                "more than 256 keys have the same hash code",
                assertThrows(
                                MalformedMessageException.class,
                                () -> registry.codec(ValueSet.class).decodeWithVersion(bytes))
                        .reason());
        assertThrows(
                InvalidValueException.class,
                () -> registry.codec(ValueSet.class).encodeWithVersion(set, 0));
    }
}
