package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false, typeId = true)
                      //                 ^ [TypeIdByPosition] Only an event with `byName = true` has a type id. Remove `typeId`.
    record OrderKey(String id) {}
}
