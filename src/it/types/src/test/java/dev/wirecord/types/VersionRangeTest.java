package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.LongText;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@link MessageCodec#lowestVersionIn}. */
class VersionRangeTest {

    @KafkaMessage(type = MessageType.DATA, versions = "1-4", flexible = "2+", latestVersionUnstable = true)
    record RangeOrder(
            @KafkaField(versions = "1-2") int shelf,
            @KafkaField(nullable = "2+") String item,
            @KafkaField(versions = "3+") BigDecimal tip,

            @KafkaField(versions = "4+", adapter = LongText.class)
            String note) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-3")
    record RangeHints(
            @KafkaField(versions = "0", ignorable = true) int old,
            @KafkaField(versions = "1+", ignorable = true) int first,
            @KafkaField(versions = "3+", ignorable = true) int second) {}

    record Part(@KafkaField(versions = "1+") int weight) {}

    @KafkaValue
    record Parts(List<Part> all) {}

    sealed interface Shape {
        @KafkaCode(0)
        record Dot() implements Shape {}

        @KafkaCode(1)
        record Box(Part part) implements Shape {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Shape {}
    }

    static final class Weights {
        private Weights() {}

        static Optional<Part> toWire(Long weight) {
            return Optional.of(new Part(Math.toIntExact(weight)));
        }

        static Long fromWire(Optional<Part> part) {
            return (long) part.orElseThrow().weight();
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record RangeNest(
            Part part,
            @KafkaField(nullable = "0+") Part nullable,
            Optional<Part> optional,
            List<Part> list,
            Part[] array,
            Set<Part> set,
            Map<String, Optional<Part>> map,
            Parts wrapper,
            Shape shape,
            Set<Shape> shapes,
            @KafkaField(adapter = Weights.class) Long adapted) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-3", flexible = "1+")
    record RangeRest(@KafkaField(versions = "3+") byte count, TaggedFields rest) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record RangeShape(Shape shape) {}

    private static final MessageCodec<RangeOrder> ORDERS = VersionRangeTest_RangeOrderCodec.INSTANCE;
    private static final MessageCodec<RangeHints> HINTS = VersionRangeTest_RangeHintsCodec.INSTANCE;
    private static final MessageCodec<RangeNest> NESTS = VersionRangeTest_RangeNestCodec.INSTANCE;
    private static final MessageCodec<RangeRest> RESTS = VersionRangeTest_RangeRestCodec.INSTANCE;
    private static final MessageCodec<RangeShape> SHAPES = VersionRangeTest_RangeShapeCodec.INSTANCE;

    private static <T> int version(MessageCodec<T> codec, String range, T value) {
        return codec.lowestVersionIn(Versions.parse(range)).applyAsInt(value);
    }

    private static <T> T decode(MessageCodec<T> codec, String hex) {
        return codec.decodeWithVersion(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @ParameterizedTest
    @CsvSource({
        "1+, 7, tea, 0, '', 1",
        "2+, 7, tea, 0, '', 2",
        "1+, 7, , 0, '', 2",
        "1+, 0, tea, 1.5, '', 3",
        "1+, 0, tea, 0.00, '', 3",
        "1-4, 0, tea, 0, gift, 4"
    })
    void choosesTheLowestVersionThatCarriesTheValue(
            String range, int shelf, String item, BigDecimal tip, String note, int expected) {
        RangeOrder order = new RangeOrder(shelf, item, tip, note);

        assertEquals(expected, version(ORDERS, range, order));
        assertEquals(order, ORDERS.decodeWithVersion(ORDERS.encodeWithVersion(order, expected)));
    }

    @ParameterizedTest
    @CsvSource({"1-2, 0, 1.5, '', tip", "1+, 7, 1.5, '', shelf", "1+, 0, 0, gift, note"})
    void namesTheFieldThatTheRangeCannotCarry(String range, int shelf, BigDecimal tip, String note, String field) {
        RangeOrder order = new RangeOrder(shelf, "tea", tip, note);

        var error = assertThrows(UnsupportedVersionException.class, () -> version(ORDERS, range, order));

        assertEquals(Optional.of(field), error.fieldPath());
    }

    @ParameterizedTest
    @CsvSource({
        "0+, it has versions 1-4",
        "5+, it has versions 1-4",
        "1-5, it has versions 1-4",
        "none, it has versions 1-4",
        "4+, 'version 4 is a draft, which an open range excludes'"
    })
    void rejectsRangesThatTheRecordDoesNotHave(String range, String reason) {
        var error =
                assertThrows(UnsupportedVersionException.class, () -> ORDERS.lowestVersionIn(Versions.parse(range)));

        assertEquals("RangeOrder does not support the version range " + range + ": " + reason, error.getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "0+, 1, 0, 0, 0",
        "0+, 0, 1, 0, 1",
        "0+, 0, 1, 1, 3",
        "0+, 1, 1, 0, 1",
        "0+, 1, 0, 1, 3",
        "0-2, 0, 1, 1, 1",
        "0-2, 0, 0, 1, 0",
        "0-2, 1, 0, 1, 0"
    })
    void dropsIgnorableValuesOnlyIfItMust(String range, int old, int first, int second, int expected) {
        RangeHints hints = new RangeHints(old, first, second);

        assertEquals(expected, version(HINTS, range, hints));
        byte[] bytes = HINTS.encodeWithVersion(hints, expected);
        RangeHints read = HINTS.decodeWithVersion(bytes);
        assertArrayEquals(bytes, HINTS.encodeWithVersion(read, version(HINTS, range, read)));
    }

    private static VersionRangeTest_RangeNestBuilder nest() {
        return new VersionRangeTest_RangeNestBuilder().shape(new Shape.Dot()).adapted(0L);
    }

    static Stream<Function<Part, VersionRangeTest_RangeNestBuilder>> positions() {
        Part plain = new Part(0);
        return Stream.of(
                part -> nest().part(part),
                part -> nest().nullable(part),
                part -> nest().optional(Optional.of(part)),
                part -> nest().list(List.of(plain, part)),
                part -> nest().array(new Part[] {plain, part}),
                part -> nest().set(Set.of(part)),
                part -> nest().map(Map.of("a", Optional.empty(), "b", Optional.of(part))),
                part -> nest().wrapper(new Parts(List.of(part))),
                part -> nest().shape(new Shape.Box(part)),
                part -> nest().shapes(Set.of(new Shape.Dot(), new Shape.Box(part))),
                part -> nest().adapted((long) part.weight()));
    }

    @ParameterizedTest
    @MethodSource("positions")
    void looksIntoEveryKindOfComponent(Function<Part, VersionRangeTest_RangeNestBuilder> position) {
        assertEquals(0, version(NESTS, "0+", position.apply(new Part(0)).build()));
        assertEquals(1, version(NESTS, "0+", position.apply(new Part(5)).build()));
    }

    private static byte[] encode(RangeNest nest) {
        return NESTS.encodeWithVersion(nest, version(NESTS, "0+", nest));
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-3")
    record RangeEnded(
            @KafkaField(versions = "0-1", ignorable = true) Late late) {
        record Late(
                @KafkaField(versions = "0") int gone,
                @KafkaField(versions = "1+") int added) {}
    }

    @Test
    void aStructThatNoVersionCarriesIsDroppedWhereItHasEnded() {
        RangeEnded value = new RangeEnded(new RangeEnded.Late(1, 1));

        assertEquals(2, version(VersionRangeTest_RangeEndedCodec.INSTANCE, "0+", value));
    }

    @Test
    void invalidValuesGetTheEncodersError() {
        RangeNest hasNull = nest().list(Arrays.asList(new Part(0), null)).build();
        RangeNest overflows = nest().adapted(Long.MAX_VALUE).build();

        assertEquals(
                Optional.of("list[1]"),
                assertThrows(InvalidValueException.class, () -> encode(hasNull)).fieldPath());
        assertEquals(
                Optional.of("adapted"),
                assertThrows(InvalidValueException.class, () -> encode(overflows))
                        .fieldPath());
    }

    @Test
    void unknownTagsStayInTheirVersionUnlessTheValueNeedsAHigherOne() {
        RangeRest read = decode(RESTS, "0002 01 05 01 2a");

        assertEquals(2, version(RESTS, "0+", read));
        assertEquals(3, version(RESTS, "0+", new RangeRest((byte) 1, read.rest())));
        assertEquals(0, version(RESTS, "0+", decode(RESTS, "0002 00")));
    }

    @Test
    void unknownTagsNeverMoveToALowerVersion() {
        RangeRest read = decode(RESTS, "0002 01 05 01 2a");

        var error = assertThrows(UnsupportedVersionException.class, () -> version(RESTS, "0-1", read));

        assertEquals(
                "RangeRest holds unknown tagged fields or sealed cases that were read in a version above 1, and may not"
                        + " exist in versions 0-1. Extend the version range, or upgrade this program to a record that"
                        + " has them",
                error.getMessage());
    }

    @Test
    void theVersionOfUnknownTagsIsOutsideEquals() {
        TaggedFields created = TaggedFields.of(new TaggedField(5, ByteBuffer.wrap(new byte[] {42})));
        TaggedFields read = decode(RESTS, "0002 01 05 01 2a").rest();

        assertEquals(created, read);
        assertEquals(created.hashCode(), read.hashCode());
        assertEquals(1, version(RESTS, "0+", new RangeRest((byte) 0, created)));
    }

    @Test
    void unknownCasesStayInTheirVersion() {
        assertEquals(0, version(SHAPES, "0+", decode(SHAPES, "0000 01 05 02 01 00 00")));
        assertEquals(1, version(SHAPES, "0+", decode(SHAPES, "0001 01 05 02 01 00 00")));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "2, 0", "3, 1"})
    void aShrinkingListIsCheckedThreeTimesBeforeTheVersionRises(int removals, int expected) {
        List<Part> parts = new ArrayList<>(Collections.nCopies(1 + removals, new Part(0))) {
            @Override
            public Part get(int index) {
                // As if another thread removed the last element after the call of size().
                if (index > 0 && index == size() - 1) {
                    remove(index);
                }
                return super.get(index);
            }
        };
        RangeNest nest = new RangeNest(
                new Part(0),
                new Part(0),
                Optional.empty(),
                parts,
                new Part[0],
                Set.of(),
                Map.of(),
                new Parts(List.of()),
                new Shape.Dot(),
                Set.of(),
                0L);
        assertEquals(expected, version(NESTS, "0+", nest));
    }
}
