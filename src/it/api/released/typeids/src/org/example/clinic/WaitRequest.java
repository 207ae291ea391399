package org.example.clinic;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import java.time.Duration;

/** A flexible request with a duration in milliseconds. */
@KafkaMessage(apiKey = 1301, type = MessageType.REQUEST, versions = "0", flexible = "0+")
public record WaitRequest(String patient, Duration patience) implements KafkaRequest<WaitResponse> {}
