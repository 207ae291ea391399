package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.jmh.value.OrderPlaced.Currency;
import dev.wirecord.jmh.value.OrderPlaced.Status;
import dev.wirecord.jmh.value.OrderPlaced.Tax;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** {@link OrderPlaced} as mutable classes, with the same bytes. */
@KafkaEvent(versions = "1-2")
@SuppressWarnings("wirecord") // A benchmark stores nothing, so it needs no lock.
public class OrderBean {
    public @Nullable UUID eventId;
    public @Nullable String orderId;
    public @Nullable OffsetDateTime occurredAt;
    public @Nullable Status status;
    public @Nullable Currency currency;
    public @Nullable BigDecimal total;
    public @Nullable Long customerId;
    public @Nullable Integer points;
    public @Nullable Address shipTo;
    public @Nullable List<Item> items;
    public @Nullable Map<String, String> attributes;
    public @Nullable String note;

    @KafkaField(versions = "2+")
    public @Nullable Double risk;

    @KafkaField(tag = 0)
    public @Nullable String coupon;

    // Only a benchmark's setup compares these.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OrderBean that && bytes().equals(that.bytes());
    }

    @Override
    public int hashCode() {
        return bytes().hashCode();
    }

    private ByteBuffer bytes() {
        return ByteBuffer.wrap(OrderBeanCodec.INSTANCE.encodeWithVersion(this, 2));
    }

    public static class Address {
        public @Nullable String street;
        public @Nullable String city;
        public @Nullable String zip;
    }

    public static class Item {
        public @Nullable String sku;
        public @Nullable String title;
        public @Nullable Integer quantity;
        public @Nullable BigDecimal price;
        public @Nullable Tax tax;
    }
}
