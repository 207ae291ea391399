package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    record Order(@KafkaField(tag = 7) String id) {}
//  ^ [CopyDropsFields] Order lacks fields that Order.json has (Order.Customer), so a value that it reads and writes again, such as a dead letter, loses data. Add `TaggedFields unknown` to Order, and if Jackson writes that class too, register the module of wirecord-json. To drop a field on purpose, declare it in a `@KafkaRetired` record of the copy.
}
