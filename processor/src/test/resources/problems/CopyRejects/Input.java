package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(Status status) {}
    //                  ^ [CopyRejects] status would reject PAID, which Order.json has. Add each constant, or wrap the enum in an `OpenEnum`.

    enum Status { NEW }
}
