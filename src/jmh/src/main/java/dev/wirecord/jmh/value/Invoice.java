package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.MillisInstant;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;

/** A value in which most fields have a readable JSON form. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+", adapters = MillisInstant.class)
public record Invoice(
        UUID id,
        Instant issued,
        LocalDate due,
        OptionalInt priority,
        BigDecimal total,
        Map<String, BigDecimal> prices) {}
