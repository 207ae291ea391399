package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.jmh.value.OrderPlaced.Currency;
import dev.wirecord.jmh.value.OrderPlaced.Status;
import dev.wirecord.jmh.value.OrderPlaced.Tax;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** {@link OrderPlaced} as mutable classes. */
@KafkaEvent(byName = false, versions = "1-2")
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

    public static OrderBean of(OrderPlaced order) {
        OrderBean bean = new OrderBean();
        bean.eventId = order.eventId();
        bean.orderId = order.orderId();
        bean.occurredAt = order.occurredAt();
        bean.status = order.status();
        bean.currency = order.currency();
        bean.total = order.total();
        bean.customerId = order.customerId();
        bean.points = order.points();
        bean.attributes = order.attributes();
        bean.note = order.note();
        bean.risk = order.risk();
        bean.coupon = order.coupon();
        bean.shipTo = new Address();
        bean.shipTo.street = order.shipTo().street();
        bean.shipTo.city = order.shipTo().city();
        bean.shipTo.zip = order.shipTo().zip();
        bean.items = new ArrayList<>();
        for (OrderPlaced.Item item : order.items()) {
            Item copy = new Item();
            copy.sku = item.sku();
            copy.title = item.title();
            copy.quantity = item.quantity();
            copy.price = item.price();
            copy.tax = item.tax();
            bean.items.add(copy);
        }
        return bean;
    }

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
