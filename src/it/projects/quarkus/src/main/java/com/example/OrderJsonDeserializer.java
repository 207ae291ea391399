package com.example;

import io.quarkus.kafka.client.serialization.ObjectMapperDeserializer;

public class OrderJsonDeserializer extends ObjectMapperDeserializer<Order> {
    public OrderJsonDeserializer() {
        super(Order.class);
    }
}
