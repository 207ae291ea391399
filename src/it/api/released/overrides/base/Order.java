package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;

/** An event before the change, which removes {@code phone}, widens {@code quantity} and deletes {@link Refund}. */
@KafkaEvent(byName = true)
record Order(String id, String phone, Integer quantity, TaggedFields unknown) {}

@KafkaEvent(byName = true)
record Refund(String id, TaggedFields unknown) {}
