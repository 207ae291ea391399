package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(int qty) {}
    //               ^ [LockNullLost] qty could be null, and now cannot, so stored nulls would read as its default, and be written back as that. Keep it nullable with `Integer qty`. If stored nulls may change, write `@KafkaField(nullable = "none") int qty`. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}
