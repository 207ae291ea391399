package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.Instant;

/** An event by name, whose generated code starts every reference as null. */
@KafkaEvent(byName = true)
public record Order(String id, BigDecimal total, Instant placedAt, OpenEnum<Status> status, TaggedFields unknown) {

    /** The state of an order. */
    public enum Status {
        NEW,
        PAID
    }
}
