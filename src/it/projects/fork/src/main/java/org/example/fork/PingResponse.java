package org.example.fork;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(apiKey = 1000, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
public record PingResponse(int number) {}
