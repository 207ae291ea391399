package org.example.orders;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;

/** The event after the change, whose author deleted the lock and built it again. */
@KafkaEvent(byName = true)
record Order(String id, Long quantity, TaggedFields unknown) {}
