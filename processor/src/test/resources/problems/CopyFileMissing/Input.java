package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    //                                  ^ [CopyFileMissing] Order.json is neither on the class path nor in the directory of `-Awirecord.schemas`. Export it in the producer's build with `-Awirecord.export=<directory>`, and add the jar or the directory that contains it.
    record Order(String orderId) {}
}
