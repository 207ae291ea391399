package dev.wirecord.samples.registry;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(type = MessageType.RESPONSE, apiKey = 1300, versions = "0-1", flexible = "1+")
public record LeaseResponse(boolean granted) {}
