package dev.wirecord.serde;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(type = MessageType.DATA, versions = "0")
record CustomerKey(short region, int id) {

    CustomerKey {
        if (id < 0) {
            throw new IllegalArgumentException("id must not be negative, but was " + id);
        }
    }
}
