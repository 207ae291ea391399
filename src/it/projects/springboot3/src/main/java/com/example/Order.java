package com.example;

import dev.wirecord.annotation.KafkaEvent;

@KafkaEvent(byName = true)
public record Order(String id, Status status, int quantity) {

    public enum Status {
        NEW,
        PAID
    }
}
