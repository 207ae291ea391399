package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.invalid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.conversation.KafkaError;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class OptionalsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Count(OptionalInt value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Note(Optional<String> text) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Epoch(@KafkaField(absent = "-1") OptionalInt value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Tagged(@KafkaField(tag = 0) Optional<Integer> value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Port(@KafkaField(type = WireType.UINT16) OptionalInt value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Reading(
            @KafkaField(absent = "NaN") OptionalDouble value,
            @KafkaField(absent = "NONE") Optional<KafkaError> error) {}

    @Test
    void numberIsANullableStruct() {
        assertBytes("ff 00", new Count(OptionalInt.empty()), 0);
        assertBytes("01 00000007 00 00", new Count(OptionalInt.of(7)), 0);
    }

    @Test
    void stringIsANullableString() {
        assertBytes("00 00", new Note(Optional.empty()), 0);
        assertBytes("01 00", new Note(Optional.of("")), 0);
    }

    @Test
    void absentReservesOneValue() {
        assertBytes("ffffffff 00", new Epoch(OptionalInt.empty()), 0);
        assertBytes("00000000 00", new Epoch(OptionalInt.of(0)), 0);
        assertBytes("7ff8000000000000 0000 00", new Reading(OptionalDouble.empty(), Optional.empty()), 0);
        assertEquals(
                "Epoch v0, value: -1 means absent and cannot be written as a present value",
                invalid(new Epoch(OptionalInt.of(-1)), 0).getMessage());
    }

    @Test
    void taggedZeroStaysPresent() {
        assertBytes("00", new Tagged(Optional.empty()), 0);
        assertBytes("01 00 06 01 00000000 00", new Tagged(Optional.of(0)), 0);
    }

    @Test
    void wireTypeAppliesToTheValue() {
        assertBytes("01 ffff 00 00", new Port(OptionalInt.of(65_535)), 0);
    }

    @Test
    @SuppressWarnings("NullOptional")
    void nullIsNotEmpty() {
        assertEquals(
                "Note v0: text is null; use an empty optional",
                invalid(new Note(null), 0).getMessage());
    }
}
