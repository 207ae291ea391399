package org.example.billing;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaUnknown;

/** An int8 enum with code 0, a gap, a negative code and a fallback. */
public enum Status {
    @KafkaCode(0)
    OPEN,
    @KafkaCode(1)
    PAID,
    @KafkaCode(5)
    OVERDUE,
    @KafkaCode(-2)
    CANCELLED,
    @KafkaUnknown
    UNKNOWN
}
