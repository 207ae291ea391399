package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

/** A text-heavy value. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Article(long id, String title, String summary, String body) {}
