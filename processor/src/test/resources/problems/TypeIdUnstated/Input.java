package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String id) {}
 // ^ [TypeIdUnstated] Order is locked without a type id, and changing that changes its bytes. A type id takes six bytes of each value, and lets readers reject other events. Write `typeId = false` in @KafkaEvent to keep the bytes, as you must for a key, for the left table of a foreign-key join, and for a class that reads an event of another name without `copyOf`. Otherwise write `typeId = true`; its stored values stay readable.
}
