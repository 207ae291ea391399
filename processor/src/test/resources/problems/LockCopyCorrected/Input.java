package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(String orderId, dev.wirecord.type.TaggedFields unknown) {}
 // ^ note [LockCopyCorrected] Order is checked against its original, so the wire lock accepts the change of Id. Values that this copy itself has written with the earlier declaration may be unreadable.
}
