package org.example.clinic;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;
import java.time.Duration;
import java.time.Instant;

/** An event by name that has a type id by default. */
@KafkaEvent(byName = true)
public record Visited(
        String patient,
        Instant at,
        Duration length,
        boolean urgent,
        @KafkaField(defaultValue = "1") int visitors,
        TaggedFields unknown) {}
