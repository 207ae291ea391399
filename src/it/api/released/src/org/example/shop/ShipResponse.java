package org.example.shop;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

/** Says what was sent. */
@KafkaMessage(apiKey = 1001, type = MessageType.RESPONSE, versions = "0-3", flexible = "2+")
public record ShipResponse(short errorCode, List<String> parcels) {}
