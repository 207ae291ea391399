package org.example;

import dev.wirecord.annotation.WirecordGenerated;
import javax.annotation.processing.Generated;

/**
 * Builds {@link Order.Cash}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class Order_CashBuilder {
    /**
     * Starts with every component at its default.
     */
    public Order_CashBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static Order_CashBuilder from(Order.Cash original) {
        return new Order_CashBuilder();
    }

    /**
     * The record.
     */
    public Order.Cash build() {
        return new Order.Cash();
    }

    static final long WIRECORD_SOURCE_HASH = 0xa86389849411992bL;
}
