package dev.wirecord.types;

import dev.wirecord.annotation.KafkaValue;

/** A wrapper that rejects the default of its wire type. */
@KafkaValue
record Sku(String value) {
    Sku {
        if ("".equals(value)) {
            throw new IllegalArgumentException("sku must not be empty");
        }
    }
}
