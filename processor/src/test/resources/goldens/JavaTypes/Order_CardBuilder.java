package org.example;

import dev.wirecord.annotation.WirecordGenerated;
import javax.annotation.processing.Generated;

/**
 * Builds {@link Order.Card}. Components that are not set have the defaults of the schema.
 */
@SuppressWarnings("all")
@Generated("dev.wirecord.processor.WirecordProcessor")
@WirecordGenerated
public final class Order_CardBuilder {
    private String number = "";

    /**
     * Starts with every component at its default.
     */
    public Order_CardBuilder() {
    }

    /**
     * Starts with the components of {@code original}.
     */
    public static Order_CardBuilder from(Order.Card original) {
        return new Order_CardBuilder()
                .number(original.number());
    }

    public Order_CardBuilder number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The record.
     */
    public Order.Card build() {
        return new Order.Card(number);
    }

    static final long WIRECORD_SOURCE_HASH = 0x6a3bd93d5a4d69bdL;
}
