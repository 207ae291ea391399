package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(@KafkaField(tag = 7) long limit) {}
    //                                     ^ [CopyPrimitive] limit would read a stored null as 0 and write that back, because the original in Order.json can be null. Write `@KafkaField(tag = 7) Long limit`. If stored nulls may change, write `@KafkaField(tag = 7, nullable = "none") long limit`.
}
