package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A business event in its shortest declaration. */
@KafkaEvent
public record OrderPlaced(
        UUID eventId,
        String orderId,
        Instant occurredAt,
        Status status,
        BigDecimal total,
        @Nullable Long customerId,
        Address shipTo,
        List<Item> items,
        Map<String, String> attributes,
        @Nullable String note) {

    public enum Status {
        CREATED,
        PAYMENT_PENDING,
        PAID,
        SHIPPED
    }

    public record Address(String street, String city, String zip) {}

    public record Item(String sku, String title, Integer quantity, BigDecimal price) {}
}
