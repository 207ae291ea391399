package org.example.travel;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;
import java.time.MonthDay;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;

/** An event with the JDK types that are stored as text. One build removed {@code coupon}, and the next restored it. */
@KafkaEvent(byName = true)
public record Trip(
        String traveller,
        String coupon,
        Currency currency,
        ZoneId zone,
        ZoneOffset offset,
        YearMonth month,
        MonthDay anniversary,
        Period stay,
        TaggedFields unknown) {}
