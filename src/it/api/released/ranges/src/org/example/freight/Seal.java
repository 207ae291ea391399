package org.example.freight;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.OpenEnum;
import java.time.LocalTime;
import java.util.UUID;

/** A key that has the same size in all versions, for which the codec has a separate encoder. */
@KafkaMessage(type = MessageType.DATA, versions = "0")
public record Seal(UUID id, int number, OpenEnum<Stage> stage, LocalTime at, boolean intact, double weight) {}
