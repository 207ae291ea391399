package org.example.plans;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;
import java.time.Period;
import java.util.Currency;
import java.util.Map;
import java.util.UUID;

/** An event with a map of each kind of key. The lock has {@code P2W} as its standard text, {@code P14D}. */
@KafkaEvent(byName = true)
public record Plan(
        String id,
        Map<String, String> labels,
        Map<Integer, Long> quotas,
        Map<UUID, Integer> seats,
        @KafkaField(defaultValue = "EUR") Currency currency,
        @KafkaField(defaultValue = "P2W") Period trial,
        TaggedFields unknown) {}
