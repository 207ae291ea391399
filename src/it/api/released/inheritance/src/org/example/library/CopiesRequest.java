package org.example.library;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;

@KafkaMessage(apiKey = 1200, type = MessageType.REQUEST, versions = "0", flexible = "0+")
public record CopiesRequest(String title) implements KafkaRequest<CopiesResponse> {}
