package org.example.travel;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.codec.KafkaRequest;

/** A request whose locked name is not that of its record. */
@KafkaMessage(apiKey = 1401, name = "HoldRequest")
public record HoldSeatRequest(String seat) implements KafkaRequest<HoldResponse> {}
