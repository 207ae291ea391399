package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Batch(
            List<Order> orders) {}
            //          ^ [EventInMessage] Order is a @KafkaEvent, and would lose its nulls and exact times inside the @KafkaMessage Batch. Use a separate record here or, if Batch is unreleased and stored in topics, make it a @KafkaEvent too.

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Log(
            Change last) {}
            //     ^ [EventInMessage] Change is a @KafkaEvent, and would lose its nulls and exact times inside the @KafkaMessage Log. Use a separate record here or, if Log is unreleased and stored in topics, make it a @KafkaEvent too.

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord")
    sealed interface Change {
        @KafkaCode(0)
        record Renamed(String name) implements Change {}
    }

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord")
    record Order(String customer) {}

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord")
    record Orders(List<Order> orders) {}
}
