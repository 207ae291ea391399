package org.example.clinic;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/** A flexible response without an error field, whose failure frame has the mark in its header and no body. */
@KafkaMessage(apiKey = 1301, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
public record WaitResponse(int position) {}
