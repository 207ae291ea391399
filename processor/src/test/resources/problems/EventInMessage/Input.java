package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Batch(
            List<Order> orders) {}
            //          ^ [EventInMessage] Order is a @KafkaEvent, and would lose its nulls and exact times inside the @KafkaMessage Batch. Use a separate record here or, if Batch is unreleased and stored in topics, make it a @KafkaEvent too.

    @KafkaEvent
    record Order(String customer) {}

    @KafkaEvent
    record Orders(List<Order> orders) {}
}
