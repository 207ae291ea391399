package org.example.shop;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.Optional;

@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
public record Order(
        String item,
        Status status,
        @KafkaField(versions = "1+") Optional<String> note) {

    public enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }
}
