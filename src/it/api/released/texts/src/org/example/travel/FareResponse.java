package org.example.travel;

import dev.wirecord.annotation.KafkaMessage;
import java.time.Duration;

/** A response that states only its key. */
@KafkaMessage(apiKey = 1400)
public record FareResponse(long cents, Duration validity) {}
