package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A business event that has gained a version and a tag. */
@KafkaEvent(byName = false, versions = "1-2")
public record OrderPlaced(
        UUID eventId,
        String orderId,
        OffsetDateTime occurredAt,
        Status status,
        Currency currency,
        BigDecimal total,
        @Nullable Long customerId,
        @Nullable Integer points,
        Address shipTo,
        List<Item> items,
        Map<String, String> attributes,
        @Nullable String note,
        @KafkaField(versions = "2+") @Nullable Double risk,
        @KafkaField(tag = 0) @Nullable String coupon) {

    public enum Status {
        CREATED,
        PAYMENT_PENDING,
        PAID,
        SHIPPED,
        DELIVERED,
        CANCELLED
    }

    public enum Currency {
        EUR,
        USD,
        GBP,
        CHF,
        SEK,
        PLN,
        JPY,
        CAD
    }

    public enum Tax {
        STANDARD,
        REDUCED,
        EXEMPT
    }

    public record Address(String street, String city, String zip) {}

    public record Item(String sku, String title, Integer quantity, BigDecimal price, Tax tax) {}
}
