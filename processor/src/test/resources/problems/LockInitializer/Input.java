package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;
import java.util.ArrayList;
import java.util.List;

class Input {

    @KafkaEvent(byName = true, copyOf = "Order.json")
    static class Order {
        List<String> note = new ArrayList<>();
        //           ^ note [LockInitializer] note is new, so decoding sets it to null for all values without it, whatever its initializer is. If Order does not accept null there, write `@KafkaField(nullable = "none") List<String> note`, which is empty instead.

        TaggedFields unknown;
    }
}
