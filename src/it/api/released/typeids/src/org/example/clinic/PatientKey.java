package org.example.clinic;

import dev.wirecord.annotation.KafkaEvent;
import java.time.Duration;
import java.time.Instant;

/** An event without attributes, which is stored by position and has no type id. */
@KafkaEvent
public record PatientKey(String clinic, int number, Instant since, Duration interval) {}
