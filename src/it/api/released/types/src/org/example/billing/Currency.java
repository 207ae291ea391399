package org.example.billing;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;

/** An int16 enum with neither code 0 nor a fallback, so its fields have no valid default. */
@KafkaEnum(type = short.class)
public enum Currency {
    @KafkaCode(978)
    EUR,
    @KafkaCode(840)
    USD
}
