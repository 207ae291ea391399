package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(String note, String orderId, TaggedFields unknown) {}
    //                  ^ note [CopyFieldRemoved] note was removed from Order.json, so it is missing from new values. Remove it once you need no earlier value.
}
