package org.example.freight;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/** A key whose versions start at 1. */
@KafkaMessage(type = MessageType.DATA, versions = "1-2")
public record Scan(int scanner, @KafkaField(versions = "2+") short lane) {}
