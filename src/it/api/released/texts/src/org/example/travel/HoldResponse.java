package org.example.travel;

import dev.wirecord.annotation.KafkaMessage;

/** The response of the API whose request has another name. */
@KafkaMessage(apiKey = 1401)
public record HoldResponse(int minutes) {}
