package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.WireType;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tag sections whose count is written last, and whose fields are read in order before the general loop. */
@SuppressWarnings({"wirecord", "NullAway"}) // these events have no wire lock, and null fields
class TagSectionsTest {

    private static final UUID ID = new UUID(1, 2);
    private static final Instant TIME = Instant.ofEpochSecond(1_790_000_000L, 999_999_999);

    @KafkaEvent(byName = true)
    record SectionValues(
            Boolean flag,
            int count,
            Long total,
            Double factor,
            UUID id,
            LocalDate day,
            Instant time,
            BigDecimal price,
            String note,
            DayOfWeek weekday,
            List<String> labels) {

        static SectionValues of(String price, String note) {
            return new SectionValues(
                    true,
                    7,
                    -1L,
                    0.5,
                    ID,
                    LocalDate.ofEpochDay(20_000),
                    TIME,
                    new BigDecimal(price),
                    note,
                    DayOfWeek.MONDAY,
                    List.of("a"));
        }
    }

    private static final VersionedCodec<SectionValues> VALUES = TagSectionsTest_SectionValuesCodec.INSTANCE.at(1);

    @ParameterizedTest
    @ValueSource(
            strings = {"0", "0.01", "-1.28", "1.28", "999999999999999999", "-9223372036854775808", "9223372036854775808"
            })
    void decimalsOfEverySizeMatchTheSchema(String price) {
        assertMatchesSchema(VALUES, SectionValues.of(price, "a"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 125, 126, 127, 128, 20_000})
    void stringsOfEverySizeMatchTheSchema(int length) {
        assertMatchesSchema(VALUES, SectionValues.of("1", "x".repeat(length)));
    }

    @KafkaEvent(byName = true)
    record SectionRareValues(
            Byte int8,
            Short int16,
            @KafkaField(type = WireType.UINT16) Integer uint16,
            @KafkaField(type = WireType.UINT32) Long uint32,
            Float float32,
            LocalTime time,
            Duration duration,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            OpenEnum<DayOfWeek> weekday) {}

    @Test
    void otherTypesMatchTheSchema() {
        ZonedDateTime zoned = ZonedDateTime.parse("2026-03-01T10:15:30.5+01:00[Europe/Paris]");
        VersionedCodec<SectionRareValues> codec = TagSectionsTest_SectionRareValuesCodec.INSTANCE.at(1);

        assertMatchesSchema(
                codec,
                new SectionRareValues(
                        (byte) 1,
                        (short) 2,
                        65_535,
                        4_294_967_295L,
                        1.5f,
                        zoned.toLocalTime(),
                        Duration.ofNanos(1),
                        zoned.toLocalDateTime(),
                        zoned.toOffsetDateTime(),
                        zoned,
                        OpenEnum.unknown("HOLIDAY")));
        // Only the type id.
        assertArrayEquals(
                HexFormat.of().parseHex("015704af33555a"),
                codec.encode(new TagSectionsTest_SectionRareValuesBuilder().build()));
    }

    private static <T> void assertMatchesSchema(VersionedCodec<T> codec, T value) {
        byte[] bytes = codec.encode(value);
        var schema = codec.codec().schema();

        assertArrayEquals(ValueWriter.write(schema, 1, ValueReader.read(schema, 1, ByteBuffer.wrap(bytes))), bytes);
        assertEquals(value, codec.decode(bytes));
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        assertEquals(value, codec.read(ByteReader.viewOf(direct, ReadProfile.STRICT, ReadLimits.DEFAULT)));
    }

    @ParameterizedTest
    @EnumSource
    void damagedFieldsGiveTheSameResultAsInTheGeneralLoop(ReadProfile profile) {
        byte[] valid = VALUES.encode(SectionValues.of("-12.34", "note"));
        // The comparison adds a field to the count, so the count stays valid: it needs two bytes for each field.
        for (int length = 1 + 2 * valid[0]; length < valid.length; length++) {
            assertSameAsLoop(Arrays.copyOf(valid, length), profile);
        }
        for (int at = 1; at < valid.length; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] damaged = valid.clone();
                damaged[at] ^= (byte) (1 << bit);
                assertSameAsLoop(damaged, profile);
            }
        }
    }

    private static void assertSameAsLoop(byte[] bytes, ReadProfile profile) {
        // After an empty unknown field with tag 0, the loop reads all others.
        byte[] shifted = ByteBuffer.allocate(bytes.length + 2)
                .put((byte) (bytes[0] + 1))
                .putShort((short) 0)
                .put(bytes, 1, bytes.length - 1)
                .array();

        assertEquals(
                outcome(shifted, profile),
                outcome(bytes, profile),
                HexFormat.of().formatHex(bytes));
    }

    private static Object outcome(byte[] bytes, ReadProfile profile) {
        try {
            return VALUES.decode(bytes, profile, ReadLimits.DEFAULT);
        } catch (MalformedMessageException e) {
            return List.of(e.reason(), e.fieldPath(), e.remaining());
        }
    }

    /** The tags are 97,798 for name, 1,234,596 for account and 1,763,152 for id. */
    @KafkaEvent(byName = true)
    record SectionParty(String name, Long account, String id) {}

    private static final VersionedCodec<SectionParty> PARTY = TagSectionsTest_SectionPartyCodec.INSTANCE.at(1);

    private static final String NAME_A = "86fc05" + "02" + "0261";
    private static final String NAME_B = "86fc05" + "02" + "0262";
    private static final String ID_C = "d0ce6b" + "02" + "0263";

    @ParameterizedTest
    @ValueSource(strings = {"02" + ID_C + NAME_B, "03" + NAME_A + NAME_B + ID_C, "03" + NAME_A + ID_C + NAME_B})
    void onlyTheLenientProfileAcceptsTagsThatDoNotAscend(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);

        assertThrows(MalformedMessageException.class, () -> PARTY.decode(bytes));
        assertEquals(new SectionParty("b", null, "c"), PARTY.decode(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT));
    }

    sealed interface Payment {
        record Card(String id) implements Payment {}

        record Cash() implements Payment {}
    }

    record Child(String name, String id, TaggedFields unknown) {}

    /** The tag of id follows that of seller. */
    @KafkaEvent(byName = true)
    record SectionParent(Child seller, String id, String name, Long account, Payment payment, LocalDate due) {}

    private static final VersionedCodec<SectionParent> PARENT = TagSectionsTest_SectionParentCodec.INSTANCE.at(1);

    @Test
    void nestedSectionsKeepTheirOwnFieldsAndCounts() {
        Child child = new Child("child", null, TaggedFields.EMPTY);

        assertMatchesSchema(PARENT, new SectionParent(child, "parent", null, 1L, new Payment.Card("card"), null));
        assertMatchesSchema(PARENT, new SectionParent(child, "parent", "a", null, new Payment.Cash(), null));
    }

    @Test
    void aRejectedValueHasItsPathAlthoughNoCountIsWrittenYet() {
        Child valid = new Child("child", "c", TaggedFields.EMPTY);
        Child invalid = new Child("child", "x".repeat(40_000), TaggedFields.EMPTY);
        Payment card = new Payment.Card("x".repeat(40_000));

        assertEquals(Optional.of("seller.id"), invalidField(new SectionParent(invalid, "a", "b", 1L, null, null)));
        assertEquals(Optional.of("due"), invalidField(new SectionParent(valid, "a", "b", 1L, null, LocalDate.MAX)));
        assertEquals(Optional.of("payment.card.id"), invalidField(new SectionParent(valid, "a", "b", 1L, card, null)));
        // The failures leave nothing behind in the thread's writer.
        assertMatchesSchema(PARENT, new SectionParent(valid, "a", "b", 1L, null, null));
    }

    private static Optional<String> invalidField(SectionParent parent) {
        return assertThrows(InvalidValueException.class, () -> PARENT.encode(parent))
                .fieldPath();
    }
}
