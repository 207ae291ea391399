package dev.wirecord.types;

import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Jackson, MapStruct and Lombok pass null for a {@code TaggedFields} component, which is written as empty. */
class NullTaggedFieldsTest {

    record Part(byte a, byte b, byte c, TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-2", flexible = "1+")
    record Mapped(
            List<Part> parts,
            @KafkaField(versions = "1+", tag = 0) Part tagged,
            @KafkaField(versions = "2+") Part later,
            TaggedFields unknown) {}

    sealed interface Shape {
        @KafkaCode(0)
        record Dot() implements Shape {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Shape {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Drawing(Shape shape) {}

    private static final Part ZERO = new Part((byte) 0, (byte) 0, (byte) 0, null);
    private static final Mapped MAPPED =
            new Mapped(List.of(new Part((byte) 1, (byte) 2, (byte) 3, null)), ZERO, ZERO, null);

    @Test
    void isWrittenAsEmptyInEveryVersion() {
        assertEquals("00000001" + "010203", encode(MAPPED, 0));
        assertEquals("02" + "01020300" + "00", encode(MAPPED, 1));
        assertEquals("02" + "01020300" + "00000000" + "00", encode(MAPPED, 2));
    }

    @Test
    void doesNotRaiseTheVersion() {
        assertEquals(
                0, codec(Mapped.class).lowestVersionIn(Versions.parse("0+")).applyAsInt(MAPPED));
    }

    @Test
    void isNoUnknownCase() {
        String message = invalid(new Drawing(new Shape.Other(null)), 0).getMessage();
        assertTrue(message.contains("Shape must have exactly one case, but had 0"), message);
    }
}
