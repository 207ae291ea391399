package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(long orderId) {}
    //                ^ [CopyType] orderId is long, which does not read every value of String, the type of OrderId in Order.json. Use the original's type.
}
