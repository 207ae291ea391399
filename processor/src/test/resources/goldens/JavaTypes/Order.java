package org.example;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

@KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+", adapters = dev.wirecord.type.MillisInstant.class)
public record Order(
        OrderId id,
        Status status,
        Instant placedAt,
        BigDecimal total,
        Map<String, Integer> quantities,
        @KafkaField(versions = "1+") Optional<String> note,
        @KafkaField(tag = 1) Optional<Payment> payment) {

    @KafkaValue
    public record OrderId(UUID value) {}

    public enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID,
        @KafkaUnknown
        UNKNOWN
    }

    public sealed interface Payment {}

    @KafkaCode(0)
    public record Card(String number) implements Payment {}

    @KafkaCode(1)
    public record Cash() implements Payment {}

    @KafkaRetired
    record Retired(@KafkaField(tag = 0) int discount) {}
}
