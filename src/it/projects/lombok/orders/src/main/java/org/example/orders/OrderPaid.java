package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import lombok.Builder;
import lombok.Value;

/** With a builder, Lombok makes the constructor package-private. */
@KafkaEvent(byName = false)
@Value
@Builder
public class OrderPaid {
    String method;
    String id;
}
