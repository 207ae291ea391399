package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.logical.Events;
import dev.wirecord.logical.MessageAbout;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The defaults of {@code @KafkaEvent}. */
class EventsTest {

    /** An order. */
    @KafkaEvent(byName = false)
    record Order(Long id, String source, int count, Instant at) {}

    @KafkaEvent(byName = false, name = "NextOrder", versions = "1-3", latestVersionUnstable = true)
    record Grown(
            Long id,
            String source,
            int count,
            Instant at,
            @KafkaField(tag = 0) String note,
            @KafkaField(versions = "2+") BigDecimal tip,
            TaggedFields unknown) {}

    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token) implements Payment {}
    }

    @KafkaStruct(name = "Position")
    record Line(@Nullable String sku, Duration wait_for) {}

    @KafkaEvent(byName = false)
    @SuppressWarnings("ArrayRecordComponent") // the array is always null
    record References(
            UUID id,
            DayOfWeek day,
            Status status,
            Sku sku,
            byte[] bytes,
            List<Line> lines,
            Map<String, Instant> times,
            Line line,
            Payment payment) {}

    @KafkaEvent(byName = false, versions = "1-2")
    record Overrides(
            @KafkaField(nullable = "none") Instant required,

            @KafkaField(nullable = "none", defaultValue = "5")
            Integer five,

            @KafkaField(tag = 0, defaultValue = "web") String source,
            @KafkaField(nullable = "1+") String repeated,
            @KafkaField(nullable = "2+") String later,
            @KafkaField(absent = "-1") Short reserved,
            Optional<String> optional) {}

    @KafkaEvent(byName = false)
    record Delay(Duration time) {}

    @KafkaEvent(byName = false)
    record Closed(Status status, DayOfWeek day) {}

    @KafkaEvent(byName = false)
    record Open(OpenEnum<Status> status, OpenEnum<DayOfWeek> day, TaggedFields unknown) {}

    @NullMarked
    @KafkaEvent(byName = false)
    record Marked(String required, @Nullable String optional) {}

    record Shared(String name, Instant at) {}

    // Its name and position come before those of the message.
    @KafkaEvent(byName = false)
    record Audit(Shared shared, Sent sent, Delay delay) {}

    /** Not an event. [wirecord: event] */
    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Sent(Shared shared) {}

    private static final Instant AT = Instant.ofEpochSecond(1, 5);
    private static final String ORDER = "01 0000000000000007 00  00  00000002  01 0000000000000001 00000005 00  00";

    @Test
    void isAFlexibleDataMessageOfVersionOne() {
        MessageSchema schema = codec(Order.class).schema();
        assertEquals("data", schema.type().kafkaName());
        assertEquals(Versions.range(1, 1), schema.versions());
        assertEquals(Versions.ALL, schema.flexible());
        assertTrue(Events.isEvent(schema));
        assertEquals("An order.", MessageAbout.documentation(schema));
        assertFalse(Events.isEvent(codec(Sent.class).schema()));
        assertBytes(ORDER, new Order(7L, null, 2, AT), 1);
    }

    @Test
    void storedValuesReadNewFieldsAsNullAndKeepTheirBytes() {
        Grown read = new Grown(7L, null, 2, AT, null, null, TaggedFields.EMPTY);
        assertBytes(ORDER, read, 1);
        assertEquals(1, codec(Grown.class).lowestVersionIn(Versions.from(1)).applyAsInt(read));
        assertEquals("NextOrder", codec(Grown.class).name());
        assertThrows(UnsupportedVersionException.class, () -> codec(Grown.class).lowestVersionIn(Versions.from(3)));

        Grown noted = EventsTest_GrownBuilder.from(read).note("").build();
        assertEquals(noted, decode(Grown.class, 1, encode(noted, 1)));
        assertEquals(new Order(7L, null, 2, AT), decode(Order.class, 1, encode(noted, 1)));
    }

    @Test
    void everyReferenceIsNullableAndNullByDefault() {
        References nulls = new References(null, null, null, null, null, null, null, null, null);
        assertBytes("ff 00 ff 00 00 00 00 ff ff 00", nulls, 1);
        assertEquals(nulls, new EventsTest_ReferencesBuilder().build());
        assertEquals(new Line(null, null), new EventsTest_LineBuilder().build());
    }

    @Test
    void nestedRecordsHaveTheSameDefaults() {
        assertBytes(
                "ff 00 ff 00 00 02 00ff00 02 0261 0000000000000001 00000005 00 00 01 00ff00 01 01 00 03 01 00 00 00",
                new EventsTest_ReferencesBuilder()
                        .lines(List.of(new Line(null, null)))
                        .times(Map.of("a", AT))
                        .line(new Line(null, null))
                        .payment(new Payment.Card(null))
                        .build(),
                1);
    }

    @Test
    void elementsAndWrappedValuesStillRejectNull() {
        EventsTest_ReferencesBuilder builder = new EventsTest_ReferencesBuilder();
        assertEquals(
                "References v1: lines[1] is null; elements must not be null, so remove or replace it",
                invalid(builder.lines(Arrays.asList(new Line("", null), null)).build(), 1)
                        .getMessage());
        assertEquals(
                "times[0].value",
                invalid(
                                builder.lines(null)
                                        .times(Collections.singletonMap("a", null))
                                        .build(),
                                1)
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void attributesChangeOnlyWhatTheyName() {
        Overrides defaults = new Overrides(Instant.EPOCH, 5, "web", null, "", null, Optional.empty());
        assertEquals(defaults, new EventsTest_OverridesBuilder().build());
        assertBytes(
                "0000000000000001 00000005 00 00000005 00 00 ffff 00 01 000100",
                new Overrides(AT, 5, null, null, null, null, Optional.empty()),
                2);
        String error = invalid(
                        EventsTest_OverridesBuilder.from(defaults)
                                .required(null)
                                .build(),
                        1)
                .getMessage();
        assertTrue(
                error.startsWith("Overrides v1: required is null; set a value, or remove nullable = \"none\""), error);
    }

    @Test
    void durationsAreExact() {
        assertBytes("01 ffffffffffffffff 2cb41780 00 00", new Delay(Duration.ofMillis(-250)), 1);
        assertBytes(
                "01 7fffffffffffffff 3b9ac9ff 00 00", new Delay(Duration.ofSeconds(Long.MAX_VALUE, 999_999_999)), 1);
        assertEquals(
                "time",
                malformed(Delay.class, 1, "01 0000000000000000 ffffffff 00 00")
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void openEnumAndTaggedFieldsKeepTheBytes() {
        String hex = "01 01 00 07 465249444159 00";
        assertBytes(hex, new Closed(Status.PAID, DayOfWeek.FRIDAY), 1);
        assertBytes(hex, new Open(OpenEnum.of(Status.PAID), OpenEnum.of(DayOfWeek.FRIDAY), TaggedFields.EMPTY), 1);
        assertBytes("ff 00 00", new Open(null, null, TaggedFields.EMPTY), 1);
    }

    @Test
    void nullnessAnnotationsDoNotChangeTheBytes() {
        assertBytes("00 00 00", new Marked(null, null), 1);
    }

    @Test
    void theOutermostAnnotationDecidesTheBytes() {
        assertBytes(
                "ff 01 01 00 ff 00 00 01 ff 00 00",
                new Audit(null, new Sent(new Shared(null, null)), new Delay(null)),
                1);
        assertBytes("0000 00000000000003e8", new Sent(new Shared("", Instant.ofEpochSecond(1))), 0);
    }

    @Test
    void aRecordThatAMessageSharesKeepsItsBuilder() {
        assertEquals(new Shared("", Instant.EPOCH), new EventsTest_SharedBuilder().build());
        assertEquals(new Audit(null, null, null), new EventsTest_AuditBuilder().build());
    }
}
