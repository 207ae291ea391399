package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(java.util.List<Status> steps) {}
    //                                  ^ [CopyCode] steps would read NEW of Order.json as PAID, because both have code 0. Use the original's names and codes.

    enum Status { @KafkaCode(0) PAID }
}
