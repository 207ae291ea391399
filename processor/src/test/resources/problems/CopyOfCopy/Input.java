package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    //                                  ^ [CopyOfCopy] Order.json was exported from a copy of Order, possibly from this one. Name the producer's schema, with a directory that no other module uses, as in `copyOf = "orders/Order.json"`.
    record Order(String orderId) {}
}
