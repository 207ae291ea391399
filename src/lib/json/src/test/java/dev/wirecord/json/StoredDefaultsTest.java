package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that converters without options neither lose nor mislabel a stored value. */
class StoredDefaultsTest {

    @KafkaEvent(byName = false)
    record Basket(List<Item> items, TaggedFields unknown) {}

    record Item(int count, TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.COORDINATOR_KEY, apiKey = 100, versions = "0")
    record LeaseKey(short lease) {}

    @Test
    void unknownFieldsSurviveAtEveryDepth() {
        Basket basket = new Basket(
                List.of(new Item(2, TaggedFields.of(TaggedField.of(3, (byte) 1)))),
                TaggedFields.of(TaggedField.of(5, (byte) 1, (byte) 0)));
        String json = """
                {"items":[{"count":2,"_unknownTaggedFields":{"3":"AQ=="}}],"_unknownTaggedFields":{"5":"AQA="}}""";
        MessageCodec<Basket> codec = CodecRegistry.codecOf(Basket.class);
        byte[] stored = codec.encodeWithVersion(basket, 1);

        assertEquals(json, WirecordJson.of(codec).toJson(basket, 1));
        assertEquals(json, WirecordJson.of(codec).withEnumNames().toJson(basket, 1));
        assertEquals(basket, WirecordJson.of(codec).fromJson(json, 1));
        assertEquals(json, SchemaJson.of(codec.schema()).toJson(stored));
        assertArrayEquals(stored, SchemaJson.of(codec.schema()).fromJson(json, 1));
    }

    @Test
    void aCoordinatorsKeyIsNotWrittenWithItsVersion() {
        SchemaJson json = SchemaJson.of(CodecRegistry.codecOf(LeaseKey.class).schema());

        assertEquals("{\"lease\":7}", json.toJson(new byte[] {0, 0, 0, 7}));
        assertThrows(UnsupportedOperationException.class, () -> json.fromJson("{\"lease\":7}", 0));
    }
}
