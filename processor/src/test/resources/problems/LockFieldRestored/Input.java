package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = true)
    record Order(String note, TaggedFields unknown) {}
    //                  ^ note [LockFieldRestored] note has the name of a removed field, and reads the values that were stored in it. If it means something else, give it a new name.
}
