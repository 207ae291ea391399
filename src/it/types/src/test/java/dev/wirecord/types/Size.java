package dev.wirecord.types;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;

/** A wide enum without a fallback and without code 0. */
@KafkaEnum(type = short.class)
enum Size {
    @KafkaCode(1)
    SMALL,
    @KafkaCode(300)
    LARGE
}
