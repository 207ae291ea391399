package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.decode;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScalarsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Codes(Status status, Size size, KafkaError error) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Times(Instant at, Duration took, LocalDate day) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Ratio(float value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Price(BigDecimal total) {}

    @Test
    void enumsAreTheirCodes() {
        assertBytes("01 012c 0003 00", new Codes(Status.PAID, Size.LARGE, KafkaError.UNKNOWN_TOPIC_OR_PARTITION), 0);
    }

    @Test
    void unknownCodesReadAsTheFallbackWhichCannotBeWritten() {
        Codes read = decode(Codes.class, 0, "09 0001 7000 00");
        assertEquals(new Codes(Status.UNKNOWN, Size.SMALL, KafkaError.UNKNOWN_SERVER_ERROR), read);
        assertEquals(
                "Codes v0, status: Status.UNKNOWN has no code and cannot be written",
                invalid(read, 0).getMessage());
    }

    @Test
    void unknownCodeWithoutFallbackIsMalformed() {
        assertEquals(
                "Codes v0, size, byte 1: unknown Size code 2 (5 bytes left)",
                malformed(Codes.class, 0, "00 0002 0000 00").getMessage());
    }

    @Test
    void timesAreMillisecondsAndDays() {
        assertBytes(
                "00000000000003e8 ffffffffffffffff 0000001f 00",
                new Times(Instant.parse("1970-01-01T00:00:01Z"), Duration.ofMillis(-1), LocalDate.of(1970, 2, 1)),
                0);
    }

    @Test
    void timesAreTruncatedToMilliseconds() {
        String hex = encode(new Times(Instant.EPOCH.minusNanos(1), Duration.ofNanos(-1_999_999), LocalDate.EPOCH), 0);
        assertEquals(
                new Times(Instant.ofEpochMilli(-1), Duration.ofMillis(-1), LocalDate.EPOCH),
                decode(Times.class, 0, hex));
    }

    @Test
    void extremeWireTimesRoundTrip() {
        for (String hex :
                List.of("800000000000000080000000000000008000000000", "7fffffffffffffff7fffffffffffffff7fffffff00")) {
            assertEquals(hex, encode(decode(Times.class, 0, hex), 0));
        }
    }

    @Test
    void timeOverflowIsAnError() {
        assertEquals(
                "Times v0, at: " + Instant.MAX + " is out of range for int64 milliseconds",
                invalid(new Times(Instant.MAX, Duration.ZERO, LocalDate.EPOCH), 0)
                        .getMessage());
        assertEquals(
                Optional.of("took"),
                invalid(new Times(Instant.EPOCH, Duration.ofSeconds(Long.MAX_VALUE), LocalDate.EPOCH), 0)
                        .fieldPath());
        assertEquals(
                Optional.of("day"),
                invalid(new Times(Instant.EPOCH, Duration.ZERO, LocalDate.MAX), 0)
                        .fieldPath());
    }

    @Test
    void floatIsFloat64() {
        assertBytes("3ff8000000000000 00", new Ratio(1.5f), 0);
        assertEquals(new Ratio(0.1f), decode(Ratio.class, 0, "3fb999999999999a 00"));
        assertEquals(
                Double.MAX_VALUE + " is out of range for a float",
                malformed(Ratio.class, 0, "7fefffffffffffff 00").reason());
    }

    @Test
    void decimalKeepsScaleAndDigits() {
        assertBytes("00000002 03 07cf 00 00", new Price(new BigDecimal("19.99")), 0);
        assertBytes("fffffffd 02 ff 00 00", new Price(new BigDecimal("-1E+3")), 0);
        assertBytes("00000002 01 00 00", new Price(new BigDecimal("0.00")), 0);
        assertEquals(new Price(BigDecimal.ZERO), decode(Price.class, 0, "00000000 02 00 00 00"));
    }

    @Test
    void decimalLimitsApplyInBothDirections() {
        Price largest = new Price(new BigDecimal(BigInteger.ONE.shiftLeft(4096 * 8 - 2), 10_000));
        assertEquals(largest, decode(Price.class, 0, encode(largest, 0)));
        assertEquals(
                "scale must be from -10000 to 10000, but was -2147483648",
                malformed(Price.class, 0, "80000000 02 01 00 00").reason());
        assertEquals(
                "unscaled value must have at most 4096 bytes, but had 4097",
                malformed(Price.class, 0, "00000000 8220" + "01".repeat(4097) + "00 00")
                        .reason());
        assertEquals(
                Optional.of("total"),
                invalid(new Price(new BigDecimal("1E-10001")), 0).fieldPath());
    }
}
