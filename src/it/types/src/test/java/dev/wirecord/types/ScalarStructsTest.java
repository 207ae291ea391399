package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.encode;
import static dev.wirecord.types.Codecs.invalid;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.InvalidValueException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the values that the runtime reads and writes in the middle of a struct: their bytes, and their errors. */
@SuppressWarnings("ArrayRecordComponent") // Arrays are among the types under test.
class ScalarStructsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Price(BigDecimal amount) {}

    @Test
    void aDecimalHasTheBytesOfItsUnscaledValueAtEveryLength() {
        for (int bits = 0; bits <= 72; bits++) {
            BigInteger power = BigInteger.ONE.shiftLeft(bits);
            for (BigInteger number : List.of(power, power.subtract(BigInteger.ONE), power.negate(), power.not())) {
                byte[] unscaled = number.signum() == 0 ? new byte[0] : number.toByteArray();
                String hex = HexFormat.of().formatHex(unscaled);
                Price price = new Price(new BigDecimal(number, -3));
                assertBytes("fffffffd %08x %s".formatted(unscaled.length, hex), price, 0);
                assertBytes("fffffffd %02x %s 00 00".formatted(unscaled.length + 1, hex), price, 1);
            }
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Padded(byte[] padding, BigDecimal amount) {}

    @Test
    void aDecimalIsReadInPlaceFromADirectBuffer() {
        BigDecimal amount = new BigDecimal("-1234.56");
        byte[] bytes = codec(Padded.class).at(0).encode(new Padded(new byte[600], amount));
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
        assertEquals(amount, codec(Padded.class).at(0).decode(direct).amount());
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Tags(
            @KafkaField(tag = 0, nullable = "0+") Long count,
            @KafkaField(tag = 1, nullable = "0+") BigDecimal total,
            @KafkaField(tag = 2) LocalDateTime seen) {}

    @Test
    void aTagIsOmittedAtItsDefaultAndHasItsOwnNullMarker() {
        LocalDateTime epoch = LocalDateTime.of(1970, 1, 1, 0, 0);
        assertBytes("00", new Tags(null, BigDecimal.ZERO, epoch), 0);
        assertBytes("01 01 01 00", new Tags(null, null, epoch), 0);
        assertBytes(
                "03 00 0a 01 0000000000000007 00  01 07 01 00000001 01 00  02 0d 0000000000000000 00000001 00",
                new Tags(7L, new BigDecimal("0.0"), epoch.plusNanos(1)),
                0);
    }

    record Stop(
            short before,
            @KafkaField(nullable = "0+") LocalDate day,
            @KafkaField(nullable = "0+") LocalTime time,
            @KafkaField(nullable = "0+") Float load,
            Optional<Instant> arrived,
            @KafkaField(nullable = "0+") Duration waited) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Route(List<Stop> stops) {}

    private static Route route(LocalDate day, LocalTime time, Float load, Instant arrived, Duration waited) {
        return new Route(List.of(
                new Stop((short) 1, null, null, null, Optional.empty(), null),
                new Stop((short) 2, day, time, load, Optional.ofNullable(arrived), waited)));
    }

    @Test
    void aNullableTimeIsAStructWithOneField() {
        Route route = route(
                LocalDate.ofEpochDay(3), LocalTime.ofNanoOfDay(4), 2f, Instant.ofEpochMilli(5), Duration.ofMillis(6));
        assertBytes(
                "00000002 0001 ffffffffff 0002 01 00000003 01 0000000000000004 01 4000000000000000"
                        + "01 0000000000000005 01 0000000000000006",
                route,
                0);
        assertBytes(
                "03 0001 ffffffffff 00 0002 01 00000003 00 01 0000000000000004 00 01 4000000000000000 00"
                        + "01 0000000000000005 00 01 0000000000000006 00 00 00",
                route,
                1);
    }

    @Test
    void aValueOutOfRangeIsRejectedOnWriteWithItsPath() {
        for (int version = 0; version <= 1; version++) {
            InvalidValueException error = invalid(route(LocalDate.MAX, null, null, null, null), version);
            assertEquals(
                    "Route v" + version + ", stops[1].day: +999999999-12-31 is out of range for int32 days",
                    error.getMessage());
            assertInstanceOf(IllegalArgumentException.class, error.getCause());
            assertEquals(
                    Optional.of("stops[1].arrived"),
                    invalid(route(null, null, null, Instant.MAX, null), version).fieldPath());
            assertEquals(
                    Optional.of("stops[1].waited"),
                    invalid(route(null, null, null, null, Duration.ofSeconds(Long.MAX_VALUE)), version)
                            .fieldPath());
        }
    }

    @Test
    void aValueOutOfRangeIsRejectedOnReadWithThePathAndOffsetOfItsField() {
        assertEquals(
                "Route v0, stops[1].load, byte 15: 1.7976931348623157E308 is out of range for a float (11 bytes left)",
                malformed(Route.class, 0, "00000002 0001 ffffffffff 0002 ff ff 01 7fefffffffffffff ff ff")
                        .getMessage());
        var error = malformed(Route.class, 1, "03 0001 ffffffffff 00 0002 ff 01 ffffffffffffffff 00 ff ff ff 00 00");
        assertEquals(Optional.of("stops[1].time"), error.fieldPath());
        assertEquals(12, error.offset());
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Ledger(
            byte before,
            List<BigDecimal> amounts,
            Map<String, BigDecimal> totals,
            @KafkaField(tag = 0) BigDecimal[] fees) {}

    private static Ledger ledger(BigDecimal amount, BigDecimal total, BigDecimal fee) {
        return new Ledger((byte) 0, Arrays.asList(BigDecimal.ONE, amount), Map.of("a", total), new BigDecimal[] {fee});
    }

    @Test
    void anInvalidElementHasItsIndexAndTheOffsetOfItsField() {
        BigDecimal one = BigDecimal.ONE;
        BigDecimal marked = BigDecimal.valueOf(1, 0x77);
        String reason = ": scale must be from -10000 to 10000, but was 30583";
        Map.of(
                        "amounts[1], byte 1", ledger(marked, one, one),
                        "totals[0].value, byte 19", ledger(one, marked, one),
                        "fees[0], byte 30", ledger(one, one, marked))
                .forEach((place, ledger) -> assertEquals(
                        "Ledger v0, " + place + reason,
                        malformed(Ledger.class, 0, encode(ledger, 0).replace("00000077", "00007777"))
                                .getMessage()
                                .replaceAll(" \\(.*", "")));
        BigDecimal invalid = BigDecimal.valueOf(1, 0x7777);
        Map.of(
                        "amounts[1]", ledger(invalid, one, one),
                        "totals[0].value", ledger(one, invalid, one),
                        "fees[0]", ledger(one, one, invalid))
                .forEach((path, ledger) -> assertEquals(
                        "Ledger v0, " + path + reason, invalid(ledger, 0).getMessage()));
    }

    @Test
    void aNullElementHasItsIndex() {
        assertEquals(
                "Ledger v0, amounts[1]: element must not be null; remove or replace it",
                invalid(ledger(null, BigDecimal.ONE, BigDecimal.ONE), 0).getMessage());
        assertEquals(
                "Ledger v0, fees[0]: element must not be null; remove or replace it",
                invalid(ledger(BigDecimal.ONE, BigDecimal.ONE, null), 0).getMessage());
    }

    record Empty() {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Marks(List<Empty> marks, List<SealedTest.Payment> payments) {}

    @Test
    void aNullStructWithoutOtherChecksHasItsIndex() {
        assertEquals(
                "Marks v0: marks[1] is null; elements must not be null, so remove or replace it",
                invalid(new Marks(Arrays.asList(new Empty(), null), List.of()), 0)
                        .getMessage());
        assertEquals(
                "Marks v0, payments[1]: element must not be null; remove or replace it",
                invalid(new Marks(List.of(), Arrays.asList(new SealedTest.Payment.Cash(), null)), 0)
                        .getMessage());
    }

    @Test
    void aSealedElementWithoutOneCaseHasItsIndexAndTheOffsetOfItsField() {
        assertEquals(
                "Marks v0, payments[1], byte 1: unknown Payment code 5 (12 bytes left)",
                malformed(Marks.class, 0, "01 03 0101020100 0105020100 00").getMessage());
    }
}
