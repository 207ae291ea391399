package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/** A value with fixed-width fields only. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Tick(long instrument, long time, double price, int quantity, boolean buy) {}
