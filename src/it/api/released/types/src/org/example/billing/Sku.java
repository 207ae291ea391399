package org.example.billing;

import dev.wirecord.annotation.KafkaValue;

/** A wrapper that rejects the default of its wire type. */
@KafkaValue
public record Sku(String value) {
    public Sku {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("sku must not be empty");
        }
    }
}
