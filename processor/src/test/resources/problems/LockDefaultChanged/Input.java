package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(@KafkaField(defaultValue = "5") int qty) {}
    //                                               ^ [LockDefaultChanged] qty reads as 1 in stored values that lack it, but would now read as 5. Write `@KafkaField(defaultValue = "1") int qty`, which keeps them, and set the new value in your code. If those values may change, delete `missing 1` from the line of Qty in the block of org.example.Input.Order in wire.lock. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}
