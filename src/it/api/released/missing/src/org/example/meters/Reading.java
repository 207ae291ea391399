package org.example.meters;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.type.TaggedFields;

/** A consumer's copy, which reads missing numbers as the original does. */
@KafkaEvent(byName = true, copyOf = "MeterRead.json")
public record Reading(
        String id,
        Long limit,
        @KafkaField(defaultValue = "1") int factor,
        TaggedFields unknown) {}
