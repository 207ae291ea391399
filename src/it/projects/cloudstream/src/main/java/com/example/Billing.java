package com.example;

import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;

@SpringBootApplication
public class Billing {

    public static void main(String[] args) {
        SpringApplication.run(Billing.class, args);
    }

    @Bean
    Function<Order, Order> accept() {
        return order -> {
            if (order.quantity() <= 0) {
                throw new IllegalArgumentException("quantity must be positive, but was " + order.quantity());
            }
            return order;
        };
    }

    @Bean
    DefaultErrorHandler unreadableValues(KafkaTemplate<?, ?> template) {
        return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(
                template, (record, failure) -> new TopicPartition("error.orders.billing", -1)));
    }
}
