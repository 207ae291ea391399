package org.example.plans;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.KafkaRequest;
import java.time.Period;
import java.util.Currency;
import java.util.Map;

/** A request whose version 0 lacks {@code term}, and which omits {@code currency} at its default. */
@KafkaMessage(apiKey = 1500, versions = "0-1")
public record QuoteRequest(
        Map<String, Integer> items,
        @KafkaField(versions = "1+", defaultValue = "P1Y") Period term,
        @KafkaField(tag = 0, defaultValue = "XXX") Currency currency)
        implements KafkaRequest<QuoteResponse> {}
