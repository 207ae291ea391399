package dev.wirecord.serde;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.Optional;

@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
record Order(
        String item,
        int quantity,
        @KafkaField(versions = "1+") Optional<String> note) {}
