package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.UnsupportedVersionException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefaultsTest {

    private static final String ONLY_IN_VERSION_1 = ", because only versions 1+ have that field"
            + ". Use one of those versions. If the record is yours and the value may be dropped, declare the field with ignorable = true";

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Typed(
            @KafkaField(versions = "1+", defaultValue = "PAID")
            Status status,

            @KafkaField(versions = "1+", defaultValue = "PT30S")
            Duration timeout,

            @KafkaField(versions = "1+", defaultValue = "2030-01-31")
            LocalDate day,

            @KafkaField(versions = "1+", defaultValue = "2030-01-31T12:00:00Z")
            Instant at,

            @KafkaField(versions = "1+", defaultValue = "0.1")
            float ratio,

            @KafkaField(versions = "1+", defaultValue = "none")
            Sku sku,

            @KafkaField(versions = "1+") BigDecimal total,
            @KafkaField(versions = "1+") Optional<Sku> gift,
            @KafkaField(versions = "1+") Map<Sku, Size> sizes,
            @KafkaField(versions = "1+") KafkaError error) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Required(Size size, @KafkaField(versions = "1+") Sku sku) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Dropped(
            @KafkaField(versions = "1+", ignorable = true) Status status) {}

    record Sample(@KafkaField(defaultValue = "NaN") double value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Special(
            @KafkaField(versions = "1+", tag = 0, defaultValue = "NaN")
            double nan,

            @KafkaField(versions = "1+", tag = 1, defaultValue = "-0.0")
            double zero,

            @KafkaField(versions = "1+", tag = 2, defaultValue = "-Infinity")
            double low,

            @KafkaField(versions = "1+", tag = 3, defaultValue = "4.9E-324")
            double tiny,

            @KafkaField(versions = "1+", defaultValue = "NaN")
            float single,

            @KafkaField(versions = "1+") Sample sample) {}

    record Part(
            int id,
            @KafkaField(versions = "1+", name = "Labels") List<String> tags) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Bill(
            @KafkaField(versions = "1+", nullable = "1+") String note, Part part) {}

    record Item(Sku sku) {}

    record Box(Item item) {}

    record Shelf(@KafkaField(tag = 0) Box box) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Stock(List<Shelf> shelves) {}

    private static String unsupported(Object message) {
        return assertThrows(UnsupportedVersionException.class, () -> encode(message, 0))
                .getMessage();
    }

    @Test
    void builderAndOlderVersionAgreeOnDefaults() {
        Typed expected = new Typed(
                Status.PAID,
                Duration.ofSeconds(30),
                LocalDate.of(2030, 1, 31),
                Instant.parse("2030-01-31T12:00:00Z"),
                0.1f,
                new Sku("none"),
                BigDecimal.ZERO,
                Optional.empty(),
                Map.of(),
                KafkaError.NONE);
        assertEquals(expected, new DefaultsTest_TypedBuilder().build());
        assertBytes("", expected, 0);
    }

    @Test
    void invalidDefaultMattersOnlyWhenItIsNeeded() {
        assertBytes(
                "0001 0261 00",
                new DefaultsTest_RequiredBuilder()
                        .size(Size.SMALL)
                        .sku(new Sku("a"))
                        .build(),
                1);
        assertEquals(
                "size must be set, because it has no valid default: Size has no constant with code 0",
                assertThrows(InvalidValueException.class, new DefaultsTest_RequiredBuilder()::build)
                        .getMessage());
        assertEquals(
                "sku must be set, because it has no valid default: sku must not be empty",
                assertThrows(InvalidValueException.class, new DefaultsTest_RequiredBuilder().size(Size.SMALL)::build)
                        .getMessage());
        assertEquals(
                "Required v0, sku, byte 2: the field is absent, and its default is invalid: sku must not be empty (0 bytes left)",
                malformed(Required.class, 0, "0001").getMessage());
    }

    @Test
    void invalidDefaultInsideAnAbsentStructHasItsPath() {
        assertEquals(
                "Stock v0, shelves[1].box.item.sku, byte 9: the field is absent, and its default is invalid: sku must not be empty (1 byte left)",
                malformed(Stock.class, 0, "03 010004 02610000 00 00").getMessage());
    }

    @Test
    void droppedValueIsNotConverted() {
        assertEquals("", encode(new Dropped(Status.UNKNOWN), 0));
        assertEquals("", encode(new Dropped(null), 0));
    }

    @Test
    void specialFloatingPointDefaultsRoundTrip() {
        Special defaults = new Special(
                Double.NaN, -0.0, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, Float.NaN, new Sample(Double.NaN));
        String nan = "7ff8000000000000";
        assertEquals(defaults, new DefaultsTest_SpecialBuilder().build());
        assertBytes("", defaults, 0);
        // Kafka's generated code always writes a tagged NaN.
        assertBytes(nan + nan + "00 01 0008" + nan, defaults, 1);
        assertBytes(
                nan + nan + "00 02 0008" + nan + "0108 0000000000000000",
                DefaultsTest_SpecialBuilder.from(defaults).zero(0.0).build(),
                1);
    }

    @Test
    @SuppressWarnings("NullOptional")
    void nullInAnOlderVersionNamesTheDefault() {
        assertEquals(
                "Bill v0: note must be its default, \"\"" + ONLY_IN_VERSION_1,
                unsupported(new Bill(null, new Part(1, List.of()))));
        assertEquals(
                "Bill v0: part.labels must be its default, empty" + ONLY_IN_VERSION_1,
                unsupported(new Bill("", new Part(1, null))));
        assertEquals(
                "Typed v0: status must be its default, Status.PAID" + ONLY_IN_VERSION_1,
                unsupported(new DefaultsTest_TypedBuilder().status(null).build()));
        assertEquals(
                "Typed v0: gift must be its default, Optional.empty()" + ONLY_IN_VERSION_1,
                unsupported(new DefaultsTest_TypedBuilder().gift(null).build()));
        assertEquals(
                "Typed v0: sku must be its default, \"none\"" + ONLY_IN_VERSION_1,
                unsupported(new DefaultsTest_TypedBuilder().sku(null).build()));
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Converted(
            @KafkaField(versions = "1+") BigInteger total,
            @KafkaField(versions = "1+") Timestamp at) {}

    @Test
    void defaultOfADecimalOrTimeIsNamedAsAValue() {
        assertEquals(
                "Converted v0: total must be its default, zero" + ONLY_IN_VERSION_1,
                unsupported(new Converted(BigInteger.TEN, new Timestamp(0))));
        assertEquals(
                "Converted v0: at must be its default, the epoch (1970-01-01T00:00 UTC)" + ONLY_IN_VERSION_1,
                unsupported(new Converted(BigInteger.ZERO, new Timestamp(1))));
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Unset(
            @KafkaField(versions = "1+") long producerId,
            @KafkaField(versions = "1+") double ratio) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Advised(
            @KafkaField(versions = "1+", defaultValue = "-1")
            long producerId,

            @KafkaField(versions = "1+", ignorable = true) double ratio) {}

    @Test
    void numberWithTheDefault0IsAlsoAdvisedADefaultValue() {
        String advice = ONLY_IN_VERSION_1
                + ". If the value means \"not set\" and the field is not released, make it the field's defaultValue";
        assertEquals("Unset v0: producerId must be its default, 0" + advice, unsupported(new Unset(-1, 0)));
        assertEquals("Unset v0: ratio must be its default, 0.0" + advice, unsupported(new Unset(0, 0.5)));
        assertEquals(
                "Advised v0: producerId must be its default, -1" + ONLY_IN_VERSION_1, unsupported(new Advised(7, 0)));
    }

    @Test
    void advisedEditsMakeTheOldVersionWritable() {
        VersionedCodec<Advised> codec = DefaultsTest_AdvisedCodec.INSTANCE.at(0);

        assertEquals(new Advised(-1, 0), codec.decode(codec.encode(new Advised(-1, 0.5))));
    }
}
