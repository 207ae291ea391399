package org.example.freight;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEnum;

/** An enum whose codes differ from its ordinals. */
@KafkaEnum(type = short.class)
public enum Stage {
    @KafkaCode(-2)
    LOST,
    @KafkaCode(0)
    BOOKED,
    @KafkaCode(300)
    DELIVERED
}
