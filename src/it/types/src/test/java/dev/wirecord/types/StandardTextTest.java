package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.malformed;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The types that are stored as their text. The expected texts are those of ISO 4217, ISO 8601 and the tz database. */
@SuppressWarnings("NullAway")
class StandardTextTest {

    private static final Currency EURO = Currency.getInstance("EUR");

    @KafkaMessage(type = MessageType.DATA, flexible = "0+")
    record Plan(Currency currency, ZoneId zone, ZoneOffset offset, YearMonth start, MonthDay due, Period term) {}

    @KafkaEvent(byName = false)
    record Priced(Currency currency, YearMonth month, Map<Currency, Byte> totals) {}

    static final class Numbers {
        static short toWire(Currency currency) {
            return (short) currency.getNumericCode();
        }

        static Currency fromWire(short code) {
            return Currency.availableCurrencies()
                    .filter(currency -> currency.getNumericCode() == code)
                    .findFirst()
                    .orElseThrow();
        }
    }

    @KafkaMessage(type = MessageType.DATA, adapters = Numbers.class)
    record Adapted(Currency currency) {}

    /** Returns compact strings in hex. */
    private static String strings(String... texts) {
        return Stream.of(texts)
                .map(text ->
                        "%02x".formatted(text.length() + 1) + HexFormat.of().formatHex(text.getBytes(US_ASCII)))
                .collect(Collectors.joining(" "));
    }

    @Test
    void encodesTheStandardText() {
        assertBytes(
                strings("EUR", "Europe/Paris", "+05:45", "2030-01", "--02-29", "P1Y-2M3D") + " 00",
                new Plan(
                        EURO,
                        ZoneId.of("Europe/Paris"),
                        ZoneOffset.ofHoursMinutes(5, 45),
                        YearMonth.of(2030, 1),
                        MonthDay.of(2, 29),
                        Period.of(1, -2, 3)),
                0);
    }

    @Test
    void keepsTheExtremeValues() {
        assertBytes(
                strings("XXX", "Z", "-18:00", "+999999999-12", "--12-31", "P0D") + " 00",
                new Plan(
                        Currency.getInstance("XXX"),
                        ZoneOffset.UTC,
                        ZoneOffset.MIN,
                        YearMonth.of(Year.MAX_VALUE, 12),
                        MonthDay.of(12, 31),
                        Period.ZERO),
                0);
    }

    @Test
    void isNullableInAnEventAndCanBeAMapKey() {
        assertBytes("00 00 00 00", new Priced(null, null, null), 1);
        assertBytes(
                strings("EUR", "-0001-01") + " 02 " + strings("EUR") + " 07 00 00",
                new Priced(EURO, YearMonth.of(-1, 1), Map.of(EURO, (byte) 7)),
                1);
    }

    @Test
    void rejectsAStoredTextThatIsNoValue() {
        assertEquals(
                "currency",
                malformed(Priced.class, 1, strings("euro") + " 00 00 00")
                        .fieldPath()
                        .orElseThrow());
        assertEquals(
                "month",
                malformed(Priced.class, 1, "00 " + strings("2030-13") + " 00 00")
                        .fieldPath()
                        .orElseThrow());
    }

    @Test
    void aListedAdapterWins() {
        assertBytes("03d2", new Adapted(EURO), 0);
    }
}
