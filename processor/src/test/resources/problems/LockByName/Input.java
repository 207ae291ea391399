package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(int count) {}
 // ^ [LockByName] Order is locked with `byName = false`, and the two formats cannot read each other's values. Restore the attribute, and declare another event for a new topic. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}
