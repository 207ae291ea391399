package dev.wirecord.types;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaUnknown;

/** An enum with a fallback, whose codes are not its ordinals. */
enum Status {
    @KafkaUnknown
    UNKNOWN,
    @KafkaCode(1)
    PAID,
    @KafkaCode(0)
    NEW
}
