package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.OpenEnum;
import java.time.DayOfWeek;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Enums without codes, and {@link OpenEnum}. */
class NamedEnumsTest {

    enum Color {
        RED,
        @KafkaUnknown
        OTHER
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Week(List<DayOfWeek> days) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Paint(Color color) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Open(OpenEnum<Color> color, OpenEnum<Status> status, OpenEnum<KafkaError> error) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Counts(Map<OpenEnum<Status>, Byte> counts) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Shift(
            DayOfWeek day,
            // The codec has a constant with this name.
            Optional<DayOfWeek> ENUM_DAY_OF_WEEK,
            OpenEnum<Color> color,
            String worker,
            @KafkaField(tag = 0, defaultValue = "MONDAY") DayOfWeek swap) {}

    record Slot(DayOfWeek day) {}

    record Hour(int day) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Plan(List<Slot> slots, List<Hour> hours) {}

    @Test
    void aCompactNameIsACompactString() {
        assertBytes(
                "07 465249444159 00 02 58 1f" + "61".repeat(30) + "01 00 07 07 53554e444159",
                new Shift(DayOfWeek.FRIDAY, Optional.empty(), OpenEnum.unknown("X"), "a".repeat(30), DayOfWeek.SUNDAY),
                0);
    }

    @Test
    void anErrorAfterACompactNameHasItsOwnField() {
        Shift shift = new Shift(
                DayOfWeek.FRIDAY, Optional.empty(), OpenEnum.of(Color.RED), "a".repeat(40_000), DayOfWeek.SUNDAY);

        assertEquals("worker", invalid(shift, 0).fieldPath().orElseThrow());
    }

    @Test
    void aCompactNameAllocatesNoMoreThanANumber() {
        long names = allocated(new Plan(Collections.nCopies(1000, new Slot(DayOfWeek.WEDNESDAY)), List.of()));
        long numbers = allocated(new Plan(List.of(), Collections.nCopies(1000, new Hour(3))));

        assertTrue(names < 1.5 * numbers, names + " bytes for names, and " + numbers + " for numbers");
    }

    private static long allocated(Plan plan) {
        byte[] bytes = codec(Plan.class).encodeWithVersion(plan, 0);
        return Allocation.of(() -> codec(Plan.class).decodeWithVersion(bytes));
    }

    @Test
    void anEnumWithoutCodesIsItsName() {
        assertBytes("00000001 0006 4d4f4e444159", new Week(List.of(DayOfWeek.MONDAY)), 0);
    }

    @Test
    void anUnknownNameIsMalformed() {
        MalformedMessageException error = malformed(Week.class, 0, "00000001 0002 6d0a");
        assertEquals("days[0]", error.fieldPath().orElseThrow());
        assertEquals("unknown DayOfWeek name \"m?\"", error.reason());
    }

    @Test
    void theFallbackIsReadButNotWritten() {
        assertEquals(new Paint(Color.OTHER), decode(Paint.class, 0, "0001 58"));
        assertEquals("color", invalid(new Paint(Color.OTHER), 0).fieldPath().orElseThrow());
    }

    @Test
    void thereIsNoDefault() {
        assertEquals(
                "color must be set, because it has no valid default: Color is encoded by name",
                assertThrows(InvalidValueException.class, new NamedEnumsTest_PaintBuilder()::build)
                        .getMessage());
        assertEquals(
                "0003524544",
                HexFormat.of().formatHex(SmallestMessage.body(codec(Paint.class).schema(), 0)));
    }

    @Test
    void anOpenEnumHasTheBytesOfItsEnum() {
        assertBytes(
                "0003 524544 01 002a",
                new Open(OpenEnum.of(Color.RED), OpenEnum.of(Status.PAID), OpenEnum.of(KafkaError.INVALID_REQUEST)),
                0);
    }

    @Test
    void anOpenEnumWritesUnknownValuesBack() {
        assertBytes(
                "0001 58 f7 7000", new Open(OpenEnum.unknown("X"), OpenEnum.unknown(-9), OpenEnum.unknown(0x7000)), 0);
        assertBytes(
                "00000002 08 01 09 02",
                new Counts(Map.of(OpenEnum.unknown(9), (byte) 2, OpenEnum.unknown(8), (byte) 1)),
                0);
    }

    @Test
    void anUnknownValueMustFitTheEncoding() {
        OpenEnum<Color> red = OpenEnum.of(Color.RED);
        OpenEnum<KafkaError> none = OpenEnum.of(KafkaError.NONE);

        assertEquals(
                "Open v0, status: code 128 is out of range for int8",
                invalid(new Open(red, OpenEnum.unknown(128), none), 0).getMessage());
        assertEquals(
                "status",
                invalid(new Open(red, OpenEnum.unknown("X"), none), 0)
                        .fieldPath()
                        .orElseThrow());
        assertEquals(
                "color",
                invalid(new Open(OpenEnum.unknown(1), OpenEnum.unknown(1), none), 0)
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void anOpenEnumIsAValue() {
        List<OpenEnum<Color>> ascending = List.of(
                OpenEnum.of(Color.RED),
                OpenEnum.of(Color.OTHER),
                OpenEnum.unknown(-1),
                OpenEnum.unknown(0),
                OpenEnum.unknown("A"),
                OpenEnum.unknown("B"));

        assertEquals(
                "[RED, OTHER, unknown(-1), unknown(0), unknown(A), unknown(B)]",
                new TreeSet<>(Set.copyOf(ascending)).toString());
        assertEquals(Optional.of(Color.RED), ascending.get(0).constant());
        assertEquals(OptionalInt.empty(), ascending.get(0).unknownCode());
        assertEquals(OptionalInt.of(0), ascending.get(3).unknownCode());
        assertEquals(Optional.of("A"), ascending.get(4).unknownName());
    }
}
