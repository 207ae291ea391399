package com.example;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.Topic;

@KafkaClient
interface OrderClient {

    void send(@Topic String topic, Order order);

    void send(@Topic String topic, byte[] value);
}
