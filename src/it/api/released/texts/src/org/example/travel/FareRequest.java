package org.example.travel;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.KafkaRequest;
import java.time.Instant;
import java.time.MonthDay;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;

/** A request that states only its key. */
@KafkaMessage(apiKey = 1400)
public record FareRequest(
        Instant departure,
        Currency currency,
        ZoneId zone,
        ZoneOffset offset,
        YearMonth month,
        MonthDay anniversary,
        Period stay)
        implements KafkaRequest<FareResponse> {}
