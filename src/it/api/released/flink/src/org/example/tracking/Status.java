package org.example.tracking;

import dev.wirecord.annotation.KafkaCode;

/** An enum whose codes differ from its ordinals. */
public enum Status {
    @KafkaCode(5)
    DELIVERED,
    @KafkaCode(0)
    BOOKED
}
