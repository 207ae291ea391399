package dev.wirecord.testing;

import dev.wirecord.explain.FieldValues;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.testing.random.Chance;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the wire values of times that a codec would almost always reject if their parts were random. */
final class RandomTimes {

    private static final int NANOS_PER_SECOND = 1_000_000_000;
    private static final int SECONDS_PER_DAY = 86_400;
    private static final int YEAR_2000 = 946_684_800;

    // Half of the range leaves room for every offset, on both sides of 1970.
    private static final long MAX_SECONDS = LocalDateTime.MAX.toEpochSecond(ZoneOffset.UTC) / 2;

    private static final List<String> ZONES = List.of("", "UTC", "Europe/Berlin", "Australia/Lord_Howe", "-03:30");

    private final Chance chance;

    RandomTimes(Chance chance) {
        this.chance = chance;
    }

    long nanoOfDay() {
        return LocalTime.ofSecondOfDay(chance.of(0, SECONDS_PER_DAY - 1, chance.below(SECONDS_PER_DAY)))
                .withNano(nanos())
                .toNanoOfDay();
    }

    FieldValues struct(Kind kind, boolean edgeCases) {
        long ordinary = YEAR_2000 + (long) chance.below(YEAR_2000);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "Seconds", edgeCases ? chance.of(List.of(0L, -1L, ordinary, chance.bits() % MAX_SECONDS)) : ordinary);
        fields.put("Nanos", nanos());
        if (kind == Kind.OFFSET_DATE_TIME) {
            fields.put("OffsetSeconds", chance.of(0, 3600, 20_700, -1, 64_800, -64_800));
        } else if (kind == Kind.ZONED_DATE_TIME) {
            fields.put("Zone", chance.of(ZONES));
        }
        return new FieldValues(fields, Collections.emptySortedMap());
    }

    private int nanos() {
        return chance.of(0, NANOS_PER_SECOND - 1, chance.below(NANOS_PER_SECOND));
    }
}
