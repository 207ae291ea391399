package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(byte[] note) {}
    //                  ^ [LockNameReused] note would read the stored values of the removed field "Note string 1+ tag 64020 nullable 1+ default null", but its name, type or versions differ. Give it a new name, without an explicit tag. If this corrects a copy of another service's event, name the original with `copyOf` instead. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}
