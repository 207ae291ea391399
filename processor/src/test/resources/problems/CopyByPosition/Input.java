package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(copyOf = "Order.json")
    //                   ^ [CopyByPosition] copyOf requires events that are stored by name, but Order.json is stored by position. The original needs `byName = true`, the copy must not have `byName = false`, and the producer exports its schema with `-Awirecord.export=<directory>`. To read an event by position, share its declaration.
    record Order(String orderId) {}

    @KafkaEvent(byName = false, copyOf = "Order.json")
    //                                   ^ [CopyByPosition] copyOf requires events that are stored by name, but OrderSummaryByPosition is stored by position. The original needs `byName = true`, the copy must not have `byName = false`, and the producer exports its schema with `-Awirecord.export=<directory>`. To read an event by position, share its declaration.
    record OrderSummaryByPosition(String orderId) {}
}
