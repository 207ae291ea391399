package org.example.clinic;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.type.MillisInstant;
import java.time.Duration;
import java.time.Instant;

/** A request without flexible versions. */
@KafkaMessage(apiKey = 1300, type = MessageType.REQUEST, versions = "0", adapters = MillisInstant.class)
public record BookRequest(String patient, Instant start, Duration length) implements KafkaRequest<BookResponse> {}
