package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String note) {}
    //                  ^ note [LockFieldRestored] note has the name of a removed field, and reads the values that were stored in it. If it means something else, give it a new name.
}
