package org.example.travel;

import dev.wirecord.type.TaggedFields;
import java.time.Duration;
import java.time.Instant;
import java.time.MonthDay;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.Map;

/** The values that are stored in the directory {@code values}. The recording has the requests too. */
public final class Examples {

    private static final Instant DEPARTURE = Instant.parse("2027-01-09T07:05:03.123456789Z");
    private static final Currency EUR = Currency.getInstance("EUR");
    private static final ZoneId ZONE = ZoneId.of("Europe/Lisbon");
    private static final ZoneOffset OFFSET = ZoneOffset.ofHoursMinutes(-3, -30);
    private static final YearMonth MONTH = YearMonth.of(2027, 2);
    private static final MonthDay DAY = MonthDay.of(2, 29);
    private static final Period STAY = Period.of(1, 2, 17);

    private Examples() {}

    public static Map<String, Object> byFileName() {
        return Map.of(
                "trip-v1", new Trip("ada", "spring", EUR, ZONE, OFFSET, MONTH, DAY, STAY, TaggedFields.EMPTY),
                "nulls-v1", new Trip("bob", null, null, null, null, null, null, null, TaggedFields.EMPTY),
                "fare-v0", new FareRequest(DEPARTURE, EUR, ZONE, OFFSET, MONTH, DAY, STAY),
                "priced-v0", new FareResponse(1999, Duration.ofSeconds(90, 7)),
                "hold-v0", new HoldSeatRequest("12A"),
                "held-v0", new HoldResponse(15));
    }
}
