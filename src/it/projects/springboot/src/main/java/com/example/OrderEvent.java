package com.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

@KafkaEvent(byName = true)
public sealed interface OrderEvent {
    record Placed(UUID id, Status status, List<String> items, BigDecimal total, Instant at) implements OrderEvent {}

    record Cancelled(UUID id, String reason) implements OrderEvent {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements OrderEvent {}

    enum Status {
        NEW,
        PAID
    }
}
