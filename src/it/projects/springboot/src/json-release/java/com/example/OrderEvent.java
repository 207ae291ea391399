package com.example;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

public sealed interface OrderEvent {
    record Placed(UUID id, Status status, List<String> items, BigDecimal total, Instant at) implements OrderEvent {}

    record Cancelled(UUID id, String reason) implements OrderEvent {}

    enum Status {
        NEW,
        PAID
    }
}
