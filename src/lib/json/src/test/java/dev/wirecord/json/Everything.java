package dev.wirecord.json;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A record with every Java type that has a readable form. */
@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
record Everything(
        UUID id,
        BigDecimal total,
        Instant at,
        Duration timeout,
        LocalDate due,
        LocalTime cutoff,
        @KafkaField(adapter = ExactInstant.class) Instant exact,
        LocalDateTime local,
        OffsetDateTime offset,
        Optional<ZonedDateTime> zoned,
        float weight,
        double ratio,
        @KafkaField(adapter = LongText.class) String text,
        OptionalInt priority,
        Optional<Instant> paidAt,
        @KafkaField(absent = "-1") Optional<Level> level,
        @KafkaField(absent = "-1") Optional<LocalTime> pickup,
        Optional<String> note,
        Set<String> labels,
        Set<BigDecimal> prices,
        Set<Double> weights,
        Set<ByteBuffer> hashes,
        List<LocalDate> holidays,
        Map<String, BigDecimal> byName,
        Map<Long, Optional<UUID>> byNumber,
        Map<UUID, List<Level>> byId,
        Map<Level, Map<Boolean, Float>> byLevel,
        Map<Instant, OpenEnum<DayOfWeek>> byTime,
        Map<Float, Duration> byWeight) {

    enum Level {
        @KafkaCode(0)
        LOW,
        @KafkaCode(3)
        HIGH
    }

    private static final List<String> ZONES = List.of("Z", "UTC", "+05:45", "GMT+01:00", "Europe/Berlin", "Asia/Tokyo");
    private static final int[] CODE_POINTS =
            "a7 \"\\/\n\t\0\177\u0085\u00e9\u00ad\u0416\u20ac\u202e\u2028\ud83d\udc4b\udb40\udc01"
                    .codePoints()
                    .toArray();

    static Everything random(Random random) {
        return new Everything(
                uuid(random),
                decimal(random),
                Instant.ofEpochMilli(number(random)),
                Duration.ofMillis(number(random)),
                LocalDate.ofEpochDay(number(random) >> Integer.SIZE),
                time(random),
                instant(random),
                LocalDateTime.ofInstant(instant(random), ZoneOffset.UTC),
                instant(random).atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(-64_800, 64_801))),
                maybe(random, instant(random).atZone(ZoneId.of(ZONES.get(random.nextInt(ZONES.size()))))),
                weight(random),
                ratio(random),
                text(random),
                random.nextBoolean() ? OptionalInt.of(random.nextInt()) : OptionalInt.empty(),
                maybe(random, Instant.ofEpochMilli(number(random))),
                maybe(random, level(random)),
                maybe(random, time(random)),
                maybe(random, text(random)),
                set(random, () -> text(random)),
                set(random, () -> decimal(random)),
                set(random, () -> ratio(random)),
                set(
                        random,
                        () -> ByteBuffer.wrap(BigInteger.valueOf(number(random)).toByteArray())),
                List.copyOf(set(random, () -> LocalDate.ofEpochDay(random.nextInt(30_000)))),
                map(random, () -> text(random), () -> decimal(random)),
                map(random, () -> number(random), () -> maybe(random, uuid(random))),
                map(random, () -> uuid(random), () -> List.of(level(random))),
                map(random, () -> level(random), () -> map(random, random::nextBoolean, () -> weight(random))),
                map(random, () -> Instant.ofEpochMilli(number(random)), () -> day(random)),
                map(random, () -> weight(random), () -> Duration.ofMillis(number(random))));
    }

    /** Returns a number of any magnitude. */
    private static long number(Random random) {
        return random.nextLong() >> random.nextInt(Long.SIZE);
    }

    private static UUID uuid(Random random) {
        return new UUID(number(random), number(random));
    }

    private static BigDecimal decimal(Random random) {
        boolean isHuge = random.nextInt(50) == 0;
        BigInteger unscaled =
                isHuge ? new BigInteger(random.nextInt(32_000), random) : BigInteger.valueOf(number(random));
        return new BigDecimal(
                unscaled, random.nextInt(20) == 0 ? random.nextInt(-10_000, 10_001) : random.nextInt(-3, 20));
    }

    private static Instant instant(Random random) {
        return Instant.ofEpochSecond(number(random) >> 10, random.nextBoolean() ? 0 : random.nextInt(1_000_000_000));
    }

    private static LocalTime time(Random random) {
        return random.nextBoolean()
                ? LocalTime.of(random.nextInt(24), 0)
                : LocalTime.ofNanoOfDay(random.nextLong(86_400_000_000_000L));
    }

    private static float weight(Random random) {
        float value = Float.intBitsToFloat(random.nextInt());
        return Float.isNaN(value) ? Float.NaN : value;
    }

    private static double ratio(Random random) {
        double value = Double.longBitsToDouble(random.nextLong());
        return Double.isNaN(value) ? Double.NaN : value;
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int length = random.nextInt(random.nextInt(10) == 0 ? 200 : 5); length > 0; length--) {
            text.appendCodePoint(CODE_POINTS[random.nextInt(CODE_POINTS.length)]);
        }
        return text.toString();
    }

    private static Level level(Random random) {
        return random.nextBoolean() ? Level.LOW : Level.HIGH;
    }

    private static OpenEnum<DayOfWeek> day(Random random) {
        return random.nextBoolean() ? OpenEnum.of(DayOfWeek.FRIDAY) : OpenEnum.unknown("SOMEDAY");
    }

    private static <T> Optional<T> maybe(Random random, T value) {
        return random.nextBoolean() ? Optional.of(value) : Optional.empty();
    }

    private static <T> Set<T> set(Random random, Supplier<T> element) {
        return Stream.generate(element)
                .limit(random.nextInt(random.nextInt(100) == 0 ? 200 : 4))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static <K, V> Map<K, V> map(Random random, Supplier<K> key, Supplier<V> value) {
        Map<K, V> map = new LinkedHashMap<>();
        set(random, key).forEach(each -> map.put(each, value.get()));
        return map;
    }
}
