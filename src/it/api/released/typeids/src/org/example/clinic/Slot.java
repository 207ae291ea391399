package org.example.clinic;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.MillisInstant;
import java.time.Duration;
import java.time.Instant;

/** A stored message without flexible versions. */
@KafkaMessage(type = MessageType.DATA, versions = "0", adapters = MillisInstant.class)
public record Slot(String room, Instant start, Duration length) {}
