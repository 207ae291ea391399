package org.example.fork;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(apiKey = 12, type = MessageType.RESPONSE, versions = "0-5", flexible = "4+")
public record HeartbeatResponse(
        @KafkaField(versions = "1+", ignorable = true) int throttleTimeMs, short errorCode) {}
