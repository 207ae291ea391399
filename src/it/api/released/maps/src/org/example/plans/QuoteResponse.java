package org.example.plans;

import dev.wirecord.annotation.KafkaMessage;
import java.util.Map;

/** A response with an untagged map. */
@KafkaMessage(apiKey = 1500, versions = "0-1")
public record QuoteResponse(Map<String, Long> cents) {}
