package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String coupon) {}
 // ^ [LockFieldDropped] coupon would be lost whenever a released program writes a value that it has read, as for a dead letter or in Kafka Streams, because it has no TaggedFields in Order. First deploy a release that has `TaggedFields unknown` in Order, and no new field. If no program writes what it has read, or that loss is intended, write `dropsUnknownFields = true` in the @KafkaEvent of Order instead.
}
