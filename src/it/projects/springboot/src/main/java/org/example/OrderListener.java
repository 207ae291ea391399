package org.example;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

/** Writes an invoice for each order, and cancels it for a tombstone. */
@Component
class OrderListener {

    private final KafkaTemplate<String, String> template;

    /** The last handled offset of each partition, because Kafka redelivers after a failed commit. */
    private final Map<Integer, Long> handled = new ConcurrentHashMap<>();

    OrderListener(KafkaTemplate<String, String> template) {
        this.template = template;
    }

    @KafkaListener(topics = "orders")
    void onOrder(ConsumerRecord<String, String> order) {
        if (order.offset() <= handled.getOrDefault(order.partition(), -1L)) {
            return;
        }
        if ("".equals(order.value())) {
            throw new IllegalArgumentException("order " + order.key() + " must not be empty");
        }
        String invoice = order.value() == null ? null : "invoice for " + order.value();
        send(order.key(), invoice);
        handled.put(order.partition(), order.offset());
    }

    void send(String key, String invoice) {
        template.send("invoices", key, invoice).join();
    }
}
