package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

/** A value with a list of nested records. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Order(long id, String customer, long time, List<Line> lines) {

    public record Line(String sku, int count, long cents) {}
}
