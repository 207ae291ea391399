package org.example.plans;

import dev.wirecord.type.TaggedFields;
import java.time.Period;
import java.util.Currency;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    private static final Currency EUR = Currency.getInstance("EUR");
    private static final Currency JPY = Currency.getInstance("JPY");
    private static final Currency XXX = Currency.getInstance("XXX");

    /** The last two keys have opposite orders in UTF-8 and in UTF-16. */
    private static final Map<String, String> LABELS =
            Map.of("", "empty", "Tier", "gold", "tier", "", "\uff21", "wide", "\ud83d\ude00", "emoji");

    private Examples() {}

    public static Map<String, Object> byFileName() {
        Map<Integer, Long> quotas = Map.of(-1, Long.MIN_VALUE, 0, 0L, 7, 1L << 40);
        Map<UUID, Integer> seats = Map.of(new UUID(-1, 2), 3, new UUID(1, -2), 4);
        return Map.of(
                "small-v1",
                new Plan("small", LABELS, quotas, seats, JPY, Period.ofMonths(1), TaggedFields.EMPTY),
                "entries32-v1",
                plan(32),
                "entries33-v1",
                plan(33),
                "entries200-v1",
                plan(200),
                "defaults-v1",
                plan(0),
                "quote-v0",
                new QuoteRequest(Map.of("tea", 2), Period.ofYears(1), XXX),
                "quote-v1",
                new QuoteRequest(Map.of("tea", 2, "cup", 1), Period.of(2, 0, 3), JPY),
                "quoted-v0",
                new QuoteResponse(Map.of("tea", 450L, "cup", 1200L)));
    }

    /** Returns a plan with that many entries in each map, and with the default currency and trial. */
    private static Plan plan(int entries) {
        Map<String, String> labels = new HashMap<>();
        Map<Integer, Long> quotas = new HashMap<>();
        Map<UUID, Integer> seats = new HashMap<>();
        for (int i = 0; i < entries; i++) {
            labels.put("key" + i, "value" + i);
            quotas.put(i - 10, i * 1000L);
            seats.put(new UUID(i - 10, i), i);
        }
        return new Plan("plan" + entries, labels, quotas, seats, EUR, Period.ofDays(14), TaggedFields.EMPTY);
    }
}
