package org.example.library;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;

@KafkaMessage(apiKey = 1200, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
public record CopiesResponse(KafkaError error, int copies) {}
