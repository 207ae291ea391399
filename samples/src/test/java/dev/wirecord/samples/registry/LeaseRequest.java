package dev.wirecord.samples.registry;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(type = MessageType.REQUEST, apiKey = 1300, versions = "0-1", flexible = "1+")
public record LeaseRequest(
        String name, @KafkaField(versions = "1+") int ttlMs) {}
