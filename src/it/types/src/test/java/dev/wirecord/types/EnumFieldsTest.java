package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.OpenEnum;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the enum names that the runtime reads and writes in the middle of a struct. */
class EnumFieldsTest {

    /** Not in alphabetical order, so an ordinal differs from the position of its name. */
    enum Side {
        R,
        L
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Tags(
            @KafkaField(tag = 0, defaultValue = "L") Side plain,
            @KafkaField(tag = 1, defaultValue = "L") OpenEnum<Side> open,
            @KafkaField(tag = 2) Optional<Side> optional) {}

    @Test
    void aTagIsOmittedIfItHasTheNameOfItsDefault() {
        assertBytes("00", new Tags(Side.L, OpenEnum.of(Side.L), Optional.empty()), 0);
        assertEquals("00", encode(new Tags(Side.L, OpenEnum.unknown("L"), Optional.empty()), 0));
        assertBytes("03 00020252 01020252 0202024c", new Tags(Side.R, OpenEnum.of(Side.R), Optional.of(Side.L)), 0);
    }

    record Door(
            byte before,
            Side side,
            OpenEnum<Side> open,
            @KafkaField(tag = 0) Optional<Side> hinge) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record House(List<Door> doors, Map<Byte, Side> windows) {}

    @Test
    void anUnknownNameHasThePathAndOffsetOfItsField() {
        Map.of(
                        "doors[0].side, byte 2", "02 00 0258 0252 00 01 00",
                        "doors[0].hinge, byte 9", "02 00 0252 0252 01 00020258 01 00",
                        "windows[0].value, byte 3", "01 02 00 0258 00 00")
                .forEach((place, hex) -> assertEquals(
                        "House v0, " + place + ": unknown Side name \"X\"",
                        malformed(House.class, 0, hex).getMessage().replaceAll(" \\(.*", "")));
    }

    @Test
    void anUnknownCodeIsRejectedOnWriteWithItsPath() {
        Door valid = new Door((byte) 0, Side.L, OpenEnum.of(Side.R), Optional.empty());
        Door invalid = new Door((byte) 0, Side.L, OpenEnum.unknown(7), Optional.empty());
        assertEquals(
                "House v0, doors[1].open: the enum is encoded by name, but the unknown value is a code",
                invalid(new House(List.of(valid, invalid), Map.of()), 0).getMessage());
    }

    enum Topic {
        ORDERS;

        final String message = EnumFieldsTest_RoutedCodec.INSTANCE.name();
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Routed(Topic topic) {}

    @Test
    void theConstructorOfAConstantMayLoadTheCodec() {
        assertEquals("Routed", Topic.ORDERS.message);
        assertBytes("07 4f5244455253 00", new Routed(Topic.ORDERS), 0);
    }
}
