package dev.wirecord.json.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Compares the fast paths with the JDK's formatters. */
class TimeTextTest {

    private static final int VALUES = 20_000;

    private final Random random = new Random(1);

    @Test
    void formatsAsTheJdkDoes() {
        for (int i = 0; i < VALUES; i++) {
            OffsetDateTime time = randomTime();

            assertEquals(time.toInstant().toString(), TimeText.formatInstant(time.toInstant()));
            assertEquals(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time), TimeText.formatOffsetDateTime(time));
        }
        List.of(Instant.MIN, Instant.MAX).forEach(end -> assertEquals(end.toString(), TimeText.formatInstant(end)));
    }

    @Test
    void parsesAndRejectsAsTheJdkDoes() {
        for (int i = 0; i < VALUES; i++) {
            OffsetDateTime time = randomTime();
            assertParsed(damage(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time)));
            assertParsed(damage(time.toLocalDateTime().toString()));
        }
        List.of(
                        "",
                        "Z",
                        "+01:00",
                        "2026-01-01T24:00:00Z",
                        "2016-12-31T23:59:60Z",
                        "2026-02-30T00:00:00Z",
                        "2026-01-01T00:00:00.Z",
                        "2026-01-01T00:00:00.1234567890Z",
                        "2026-01-01T00:00:00-00:00",
                        "2026-01-01T00:00:00-00:30",
                        "2026-01-01T00:00:00+18:01")
                .forEach(TimeTextTest::assertParsed);
    }

    private static void assertParsed(String text) {
        Object offsetTime = outcome(() -> OffsetDateTime.parse(text));
        Object instant = outcome(() -> Instant.parse(text));

        assertEquals(offsetTime, outcome(() -> TimeText.parseOffsetDateTime(text)), text);
        assertEquals(outcome(() -> LocalDateTime.parse(text)), outcome(() -> TimeText.parseLocalDateTime(text)), text);
        assertEquals(
                instant instanceof Instant || !(offsetTime instanceof OffsetDateTime time) ? instant : time.toInstant(),
                outcome(() -> TimeText.parseInstant(text)),
                text);
    }

    private static Object outcome(Supplier<?> parse) {
        try {
            return parse.get();
        } catch (DateTimeException e) {
            return "rejected";
        }
    }

    private OffsetDateTime randomTime() {
        long seconds = random.nextLong() >> random.nextInt(10, 40);
        int unit = (int) Math.pow(10, random.nextInt(10));
        int offsetUnit = List.of(1, 60, 3600, 100_000).get(random.nextInt(4));
        return Instant.ofEpochSecond(
                        random.nextBoolean() ? seconds : seconds / 60 * 60,
                        random.nextInt(1_000_000_000) / unit * (long) unit)
                .atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(-64_800, 64_801) / offsetUnit * offsetUnit));
    }

    private String damage(String text) {
        int at = random.nextInt(text.length());
        return switch (random.nextInt(4)) {
            case 0 -> text.substring(0, at) + "0369-+:.TZtz ".charAt(random.nextInt(13)) + text.substring(at + 1);
            case 1 -> text.substring(0, at) + text.substring(at + 1);
            default -> text;
        };
    }
}
