package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(byte[] note) {}
    //                  ^ [LockNameReused] note would read the stored values of the removed field "Note string 1+ tag 64020 nullable 1+ default null", but its name, type, default or versions differ. Give it a new name, without an explicit tag. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}
