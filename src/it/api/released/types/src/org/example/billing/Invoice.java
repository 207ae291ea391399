package org.example.billing;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * A topic value with every Java type that has a conversion.
 *
 * @param status Whether the invoice is paid.
 * @param lastError Why the last charge failed.
 * @param payment How the customer pays.
 */
@KafkaMessage(type = MessageType.DATA, versions = "0-2", flexible = "0+")
public record Invoice(
        UUID id,
        Status status,
        Currency currency,
        KafkaError lastError,
        Instant issuedAt,
        @KafkaField(defaultValue = "PT720H") Duration term,
        LocalDate dueDate,
        float taxRate,
        BigDecimal total,
        List<Line> lines,
        Optional<String> note,
        Optional<Line> shipping,
        Optional<Instant> paidAt,
        OptionalLong customerId,
        OptionalDouble discount,
        @KafkaField(absent = "-1") OptionalInt reminders,
        @KafkaField(absent = "-1") Optional<Status> previousStatus,
        Set<String> labels,
        Set<Status> history,
        Map<Sku, BigDecimal> credits,
        Map<Currency, Optional<String>> accounts,
        Payment payment,
        @KafkaField(adapter = UriAdapter.class) List<URI> links,
        @KafkaField(versions = "1+") Optional<Payment> refund,
        @KafkaField(versions = "1+", defaultValue = "USD") Currency reportingCurrency,

        @KafkaField(versions = "2+", ignorable = true, adapter = NanosAdapter.class)
        Duration renderTime,

        @KafkaField(tag = 0) Instant exportedAt,

        @KafkaField(versions = "2+", tag = 2, defaultValue = "OVERDUE")
        Status escalation,

        TaggedFields taggedFields) {

    public record Line(Sku sku, int quantity, BigDecimal price) {}

    @KafkaRetired
    record Retired(@KafkaField(tag = 1) int points) {}
}
