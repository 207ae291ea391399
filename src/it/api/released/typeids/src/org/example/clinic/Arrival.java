package org.example.clinic;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;
import java.time.Instant;

/** A consumer's copy, which has the type id of its original. */
@KafkaEvent(byName = true, copyOf = "Visited.json")
public record Arrival(String patient, Instant at, TaggedFields unknown) {}
