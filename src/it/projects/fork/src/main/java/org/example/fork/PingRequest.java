package org.example.fork;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;

/** An API that only the fork has. */
@KafkaMessage(apiKey = 1000, type = MessageType.REQUEST, versions = "0", flexible = "0+")
public record PingRequest(int number) implements KafkaRequest<PingResponse> {}
