package com.example;

import dev.wirecord.annotation.KafkaEvent;
import io.micronaut.serde.annotation.Serdeable;

@Serdeable
@KafkaEvent(byName = true)
public record Order(String id, Status status, int quantity) {

    public enum Status {
        NEW,
        PAID
    }
}
