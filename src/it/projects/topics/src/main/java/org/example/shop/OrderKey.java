package org.example.shop;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(type = MessageType.DATA, versions = "0")
public record OrderKey(String id) {

    public OrderKey {
        if (!id.startsWith("order-")) {
            throw new IllegalArgumentException("id must start with order-, but was " + id);
        }
    }
}
