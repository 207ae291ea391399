package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(byte[] note) {}
    //                  ^ [LockNameReused] note would read the stored values of the removed field "Note string 1+ tag 64020 nullable 1+ default null", but its name, type, default or versions differ. Give it a new name, without an explicit tag. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}
