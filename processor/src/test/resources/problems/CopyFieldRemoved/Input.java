package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(String note, String orderId) {}
    //                  ^ note [CopyFieldRemoved] note was removed from Order.json, so it is missing from new values. Remove it once you need no earlier value.
}
