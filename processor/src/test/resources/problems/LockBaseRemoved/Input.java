package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order() {}
 // ^ [LockBaseRemoved] org.example.Input.Order.Note was removed, so stored values are now read without it. If it was moved or has a new type, keep it, and derive the new field from it. If it is deliberate, add a new line to wire.overrides: `org.example.Input.Order.Note: <reason>`.
}
