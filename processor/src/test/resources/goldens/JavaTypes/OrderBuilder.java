package org.example;

import dev.wirecord.annotation.WirecordGenerated;
import dev.wirecord.codec.Conversions;
import dev.wirecord.type.Uuids;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.annotation.processing.Generated;

/**
 * Builds {@link Order}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class OrderBuilder {
    /**
     * Empty until it is set: the record may refuse its own default.
     */
    private List<Order.OrderId> id = List.of();

    private Order.Status status = Order.Status.NEW;

    private Instant placedAt = Instant.ofEpochMilli(0L);

    private BigDecimal total = BigDecimal.ZERO;

    private Map<String, Integer> quantities = Map.of();

    private Optional<String> note = Optional.empty();

    private Optional<Order.Payment> payment = Optional.empty();

    /**
     * Starts with every component at its default.
     */
    public OrderBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static OrderBuilder from(Order original) {
        return new OrderBuilder()
                .id(original.id())
                .status(original.status())
                .placedAt(original.placedAt())
                .total(original.total())
                .quantities(original.quantities())
                .note(original.note())
                .payment(original.payment());
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static Order_CardBuilder change(Order.Card original) {
        return Order_CardBuilder.from(original);
    }

    /**
     * Starts a changed copy of {@code original}.
     */
    public static Order_CashBuilder change(Order.Cash original) {
        return Order_CashBuilder.from(original);
    }

    public OrderBuilder id(Order.OrderId id) {
        this.id = Collections.singletonList(id);
        return this;
    }

    /**
     * Enum codes: 0 = NEW, 1 = PAID.
     */
    public OrderBuilder status(Order.Status status) {
        this.status = status;
        return this;
    }

    /**
     * Milliseconds since 1970-01-01T00:00Z.
     */
    public OrderBuilder placedAt(Instant placedAt) {
        this.placedAt = placedAt;
        return this;
    }

    public OrderBuilder total(BigDecimal total) {
        this.total = total;
        return this;
    }

    public OrderBuilder quantities(Map<String, Integer> quantities) {
        this.quantities = quantities;
        return this;
    }

    public OrderBuilder note(Optional<String> note) {
        this.note = note;
        return this;
    }

    public OrderBuilder payment(Optional<Order.Payment> payment) {
        this.payment = payment;
        return this;
    }

    /**
     * The record.
     */
    public Order build() {
        return new Order(id.isEmpty() ? initialId() : id.get(0), status, placedAt, total,
                quantities, note, payment);
    }

    private static Order.OrderId initialId() {
        try {
            return new Order.OrderId(Uuids.ZERO);
        } catch (RuntimeException e) {
            throw Conversions.notSet("id", e);
        }
    }

    static final long WIRECORD_SOURCE_HASH = 0x0a2862923dcbec10L;
}
