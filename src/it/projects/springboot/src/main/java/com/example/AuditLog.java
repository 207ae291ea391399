package com.example;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Keeps what this instance has read, each as its topic, class and JSON. */
@Component
class AuditLog implements Supplier<List<String>> {

    private final JsonMapper mapper;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    AuditLog(JsonMapper mapper) {
        this.mapper = mapper;
    }

    @KafkaListener(
            topics = {"invoices", "orders-dlt"},
            groupId = "audit")
    void onRecord(ConsumerRecord<String, Object> record) {
        add(record.topic(), record.value());
    }

    void add(String topic, Object value) {
        lines.add(topic + " " + value.getClass().getSimpleName() + " " + mapper.writeValueAsString(value));
    }

    @Override
    public List<String> get() {
        return List.copyOf(lines);
    }
}
