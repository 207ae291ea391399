package dev.wirecord.logical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.TimeConversions;
import dev.wirecord.logical.LogicalType.Kind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Compares the formats of times and decimals with the JDK's, for valid and invalid wire values. */
class ValueFormatsTest {

    private static final int ROUNDS = 5000;
    private static final long[] UNITS = {1, 1, 1000, 60_000, 1_000_000, 3_600_000, 60_000_000_000L};
    private static final long[] LIMITS = {
        0,
        Long.MAX_VALUE,
        Instant.MIN.getEpochSecond(),
        Instant.MAX.getEpochSecond(),
        LocalDateTime.MIN.toEpochSecond(ZoneOffset.UTC),
        LocalDateTime.MAX.toEpochSecond(ZoneOffset.UTC),
        LocalTime.MAX.toNanoOfDay()
    };

    private final Random random = new Random(7);

    /** Returns a number of any magnitude, which is often round or next to a limit. */
    private long number() {
        if (random.nextInt(8) == 0) {
            return LIMITS[random.nextInt(LIMITS.length)] + random.nextInt(3) - 1;
        }
        long number = random.nextLong() >> random.nextInt(Long.SIZE);
        return number - number % UNITS[random.nextInt(UNITS.length)];
    }

    private static Optional<String> jdk(Supplier<Object> value) {
        try {
            return Optional.of(value.get().toString());
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Test
    void scalarTimesMatchTheJdk() {
        for (int i = 0; i < ROUNDS; i++) {
            long number = number();
            long days = number % (1L << 32);
            LocalDate date = LocalDate.ofEpochDay(days);

            assertEquals(Instant.ofEpochMilli(number).toString(), IsoTimes.epochMillis(number));
            assertEquals(Duration.ofMillis(number).toString(), IsoTimes.duration(number));
            assertEquals(jdk(() -> LocalTime.ofNanoOfDay(number)), IsoTimes.localTime(number));
            assertEquals(date.toString(), IsoTimes.date(days));
            assertEquals(days, IsoTimes.epochDay(date.getYear(), date.getMonthValue(), date.getDayOfMonth()));
        }
    }

    @Test
    void timeStructsMatchTheCodecs() {
        List<String> regions = new ArrayList<>(new TreeSet<>(ZoneId.getAvailableZoneIds()));
        List<String> others = List.of("", "Z", "UTC", "+05:30", "GMT-03:00", "Mars/Olympus", "\033[2J");
        for (int i = 0; i < ROUNDS; i++) {
            long seconds = number();
            int nanos = (int) (number() % 1_100_000_000);
            int offset = (int) (number() % 70_000);
            List<String> zones = random.nextBoolean() ? regions : others;
            String zone = zones.get(random.nextInt(zones.size()));

            assertEquals(jdk(() -> TimeConversions.toInstant(seconds, nanos)), IsoTimes.instant(seconds, nanos));
            assertEquals(
                    jdk(() -> TimeConversions.toLocalDateTime(seconds, nanos)), IsoTimes.localDateTime(seconds, nanos));
            assertEquals(
                    jdk(() -> TimeConversions.toOffsetDateTime(seconds, nanos, offset)),
                    IsoTimes.offsetDateTime(seconds, nanos, offset));
            assertEquals(
                    jdk(() -> TimeConversions.toZonedDateTime(seconds, nanos, zone)),
                    IsoTimes.zonedDateTime(seconds, nanos, zone));
        }
    }

    @Test
    void exactDurationsMatchTheJdk() {
        for (int i = 0; i < ROUNDS; i++) {
            // One second less puts negative fractions next to whole minutes and hours.
            long seconds = number() - i % 2;
            for (int nanos : new int[] {0, 1, 500_000_000, 999_999_999, random.nextInt(1_000_000_000)}) {
                assertEquals(
                        Optional.of(Duration.ofSeconds(seconds, nanos).toString()),
                        IsoTimes.format(Kind.DURATION, List.of(seconds, nanos)));
            }
        }
    }

    @Test
    void durationsWithInvalidNanosHaveNoText() {
        assertEquals(Optional.empty(), IsoTimes.format(Kind.DURATION, List.of(0L, -1)));
        assertEquals(Optional.empty(), IsoTimes.format(Kind.DURATION, List.of(0L, 1_000_000_000)));
    }

    @Test
    void decimalsParseToTheSameValueAndScale() {
        for (int i = 0; i < ROUNDS; i++) {
            BigInteger unscaled = BigInteger.valueOf(number()).pow(1 + random.nextInt(3));
            BigDecimal decimal = new BigDecimal(unscaled, (int) (number() % (i % 2 == 0 ? 21 : 10_001)));

            String text = DecimalText.of(decimal.scale(), ByteBuffer.wrap(unscaled.toByteArray()))
                    .orElseThrow();

            assertEquals(decimal, new BigDecimal(text));
            assertTrue(text.length() < 100, text);
            if (decimal.scale() >= 0 && decimal.scale() <= 20) {
                assertEquals(decimal.toPlainString(), text);
            }
        }
    }

    @Test
    void decimalsBeyondTheLimitsOfCodecsHaveNoText() {
        assertEquals(Optional.of("0.00"), DecimalText.of(2, ByteBuffer.allocate(0)));
        assertEquals(Optional.empty(), DecimalText.of(10_001, ByteBuffer.allocate(1)));
        assertEquals(Optional.empty(), DecimalText.of(Integer.MIN_VALUE, ByteBuffer.allocate(1)));
        assertEquals(Optional.empty(), DecimalText.of(0, ByteBuffer.allocate(4097)));
    }

    @Test
    void decimalsAtTheLimitsOfCodecsHaveText() {
        for (int scale : new int[] {-10_000, 10_000}) {
            String text = DecimalText.of(scale, ByteBuffer.wrap(new byte[] {7})).orElseThrow();

            assertEquals(BigDecimal.valueOf(7, scale), new BigDecimal(text));
        }
        assertEquals(Optional.of("0"), DecimalText.of(0, ByteBuffer.allocate(4096)));
    }

    @Test
    void theLargestOffsetsMatchTheJdk() {
        for (ZoneOffset offset : List.of(ZoneOffset.MIN, ZoneOffset.MAX)) {
            assertEquals(
                    Optional.of(Instant.EPOCH.atOffset(offset).toString()),
                    IsoTimes.offsetDateTime(0, 0, offset.getTotalSeconds()));
        }
    }

    @Test
    void theYearsWhereASignBeginsMatchTheJdk() {
        for (int year : new int[] {-1, 0, 9999, 10_000}) {
            LocalDate date = LocalDate.of(year, 6, 15);

            assertEquals(date.toString(), IsoTimes.date(date.toEpochDay()));
        }
    }
}
