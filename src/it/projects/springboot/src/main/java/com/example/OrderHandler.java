package com.example;

import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Writes an invoice for each event. An order without items goes to the dead letter topic. */
@Component
@KafkaListener(topics = "orders", groupId = "billing")
class OrderHandler {

    private final KafkaTemplate<String, Object> template;
    private final AuditLog log;

    OrderHandler(KafkaTemplate<String, Object> template, AuditLog log) {
        this.template = template;
        this.log = log;
    }

    @KafkaHandler
    void onPlaced(OrderEvent.Placed order) {
        if (order.items().isEmpty()) {
            throw new IllegalArgumentException("order " + order.id() + " must have items");
        }
        log.add("orders", order);
        send(new Invoice(order.id(), "due " + order.total()));
    }

    @KafkaHandler
    void onCancelled(OrderEvent.Cancelled order) {
        log.add("orders", order);
        send(new Invoice(order.id(), order.reason()));
    }

    private void send(Invoice invoice) {
        template.send("invoices", invoice.id().toString(), invoice).join();
    }
}
