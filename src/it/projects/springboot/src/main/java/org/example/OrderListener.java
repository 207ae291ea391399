package org.example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Writes an invoice for each order, and cancels it for a tombstone. */
@Component
class OrderListener {

    private final KafkaTemplate<String, String> template;

    OrderListener(KafkaTemplate<String, String> template) {
        this.template = template;
    }

    @KafkaListener(topics = "orders")
    void onOrder(ConsumerRecord<String, String> order) {
        if ("".equals(order.value())) {
            throw new IllegalArgumentException("order " + order.key() + " must not be empty");
        }
        String invoice = order.value() == null ? null : "invoice for " + order.value();
        template.send("invoices", order.key(), invoice).join();
    }
}
