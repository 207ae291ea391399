package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(String id) {}
    //                  ^ [CopyMemberMissing] id is not in Order.json, so it would always be missing. If it is OrderId, write `@KafkaField(name = "OrderId") String id`. If the producer will add it later, put `@SuppressWarnings("wirecord")` on it.
}
