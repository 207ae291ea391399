package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/** A small event with two short strings. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Click(long id, long time, int kind, String user, String page) {}
