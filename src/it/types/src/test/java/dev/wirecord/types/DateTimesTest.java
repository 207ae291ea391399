package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.type.ExactInstant;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** 2030-01-31T12:00:00Z is 1,896,091,200 seconds after 1970, or 0x71040e40. */
class DateTimesTest {

    private static final Instant NOON = Instant.parse("2030-01-31T12:00:00.000000005Z");

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Offset(OffsetDateTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Zoned(ZonedDateTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Local(LocalDateTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Clock(LocalTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Exact(@KafkaField(adapter = ExactInstant.class) Instant at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Tagged(
            @KafkaField(tag = 0) ZonedDateTime zoned,
            @KafkaField(tag = 1) OffsetDateTime offset,
            @KafkaField(tag = 2) LocalDateTime local,
            @KafkaField(tag = 3, nullable = "0+") OffsetDateTime nullable) {}

    @Test
    void bytes() {
        assertBytes("0000000071040e40 00000005 00000e10", new Offset(NOON.atOffset(ZoneOffset.ofHours(1))), 0);
        assertBytes("0000000071040e40 00000005 0003 555443", new Zoned(NOON.atZone(ZoneId.of("UTC"))), 0);
        assertBytes("0000000071040e40 00000005 0000", new Zoned(NOON.atZone(ZoneOffset.UTC)), 0);
        assertBytes("0000000071040e40 00000005", new Local(LocalDateTime.parse("2030-01-31T12:00:00.000000005")), 0);
        assertBytes("0000000071040e40 00000005", new Exact(NOON), 0);
        assertBytes("000000003b9aca05", new Clock(LocalTime.parse("00:00:01.000000005")), 0);
    }

    @Test
    void nanosAreNeverNegative() {
        assertBytes("ffffffffffffffff 3b9ac9ff", new Local(LocalDateTime.parse("1969-12-31T23:59:59.999999999")), 0);
    }

    @Test
    void extremesAndAmbiguousLocalTimesAreExact() {
        ZonedDateTime repeated = ZonedDateTime.parse("2030-10-27T02:30+02:00[Europe/Berlin]");
        for (Object message : List.of(
                new Offset(OffsetDateTime.MIN),
                new Offset(OffsetDateTime.MAX),
                new Local(LocalDateTime.MIN),
                new Local(LocalDateTime.MAX),
                new Exact(Instant.MIN),
                new Exact(Instant.MAX),
                new Clock(LocalTime.MAX),
                new Zoned(repeated),
                new Zoned(repeated.withLaterOffsetAtOverlap()),
                new Zoned(OffsetDateTime.MIN.toZonedDateTime()),
                new Zoned(OffsetDateTime.MAX.toZonedDateTime()))) {
            assertEquals(message, decode(message.getClass(), 0, encode(message, 0)));
        }
    }

    @Test
    void theDefaultIsTheStartOf1970InUtc() {
        Tagged defaults = new Tagged(
                ZonedDateTime.parse("1970-01-01T00:00Z"),
                OffsetDateTime.parse("1970-01-01T00:00Z"),
                LocalDateTime.parse("1970-01-01T00:00"),
                null);

        assertBytes("00", defaults, 0);
        assertEquals(defaults, new DateTimesTest_TaggedBuilder().build());
    }

    @Test
    void invalidPartsAreMalformed() {
        assertMalformed("nanos must be from 0 to 999999999, but was -1", Exact.class, "0000000000000000 ffffffff");
        assertMalformed("but was 1000000000", Local.class, "0000000000000000 3b9aca00");
        assertMalformed("-18:00 to +18:00", Offset.class, "0000000000000000 00000000 0000fd21");
        assertMalformed("unknown time zone \"a?\"", Zoned.class, "0000000000000000 00000000 0002 611b");
        assertMalformed("Instant", Zoned.class, "7fffffffffffffff 00000000 0000");
        assertMalformed("NanoOfDay", Clock.class, "ffffffffffffffff");
    }

    private static void assertMalformed(String reason, Class<?> type, String hex) {
        MalformedMessageException error = malformed(type, 0, hex);
        assertTrue(error.reason().contains(reason), error.getMessage());
        assertEquals("at", error.fieldPath().orElseThrow());
    }
}
