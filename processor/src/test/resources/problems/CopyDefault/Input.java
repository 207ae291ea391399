package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(@KafkaField(tag = 7) long limit, TaggedFields unknown) {}
    //                                     ^ [CopyDefault] limit reads a missing value as 0 and writes that back, but the original in Order.json reads it as 10. Write `@KafkaField(tag = 7, defaultValue = "10") long limit`. If the difference is intended, write `@SuppressWarnings("wirecord")` here.
}
