package org.example.clinic;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.type.MillisInstant;
import java.time.Duration;
import java.time.Instant;

/** A response without flexible versions, whose failure frame has the mark after a placeholder body. */
@KafkaMessage(apiKey = 1300, type = MessageType.RESPONSE, versions = "0", adapters = MillisInstant.class)
public record BookResponse(KafkaError error, Instant start, Duration length) {}
